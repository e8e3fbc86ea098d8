/**
 * Counts the messages of a partition that a `read_committed` consumer receives. It scans the header of each
 * batch once, on the first request after the batch has become stable, so that producing costs nothing extra.
 * A block on disk is counted from its summary, unless it can contain aborted records.
 *
 * All counts of one turn share a budget. Beyond it, a count is approximate, and its scan continues in later
 * turns.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { partitionPoint } from '../../../base/collections/partitionPoint.ts';
import { codecs } from '../../../formats/compression/codecs.ts';
import {
  isLogAppendTime,
  RecordError,
  readBaseOffset,
  readBaseTimestamp,
  readLastOffset,
  readMaxTimestamp,
  readProducerId,
  readRecordCount,
} from '../../../formats/protocol/recordBatch.ts';
import { decodeRecords, type RecordFilter } from '../../../formats/protocol/records.ts';
import { isMessageBatch } from '../../broker/clusterInspector.ts';
import { FileSegment } from '../../broker/log/fileSegment.ts';
import type { Log } from '../../broker/log/log.ts';
import type { LogSegment } from '../../broker/log/segment.ts';
import type { SegmentSummary } from '../../broker/log/segmentSummary.ts';
import type { Partition } from '../../broker/replica/partition.ts';
import type { MessageCount } from '../../diagnosis/clusterState.ts';
import { ScanBudget } from './scanBudget.ts';

/** Adjacent batches in which every offset is a message, or one batch or block with fewer messages. */
interface Run {
  readonly start: number;
  end: number;
  count: number;
  /** The number of the segment's messages before the run. */
  readonly countBefore: number;
}

interface SegmentIndex {
  readonly runs: Run[];
  readonly truncationCount: number;
  /** A repair replaces the summary, and can lose messages. */
  readonly summary: SegmentSummary | undefined;
  /**
   * The recent results of `findFirst`, by offset. Without them, each poll of an idle group would read files.
   */
  readonly firstMessages: Map<number, FirstMessage>;
  scannedUntil: number;
}

interface FirstMessage {
  readonly offset: number;
  readonly timestamp: number;
  /** The number of the segment's messages before this one. */
  readonly countBefore: number;
}

const maxFirstMessages = 32;
/** The size of the batches that one turn decodes for timestamps. */
const maxDecodedBytes = 2 * 1024 * 1024;
/** Allows about a million batches in memory per turn. */
const headerCostBytes = 8;
/** Allows about 2,000 batches in memory per count. */
const maxBlockedScanBytes = 256 * 1024;
/** The pause between the steps of a long scan, which lets the brokers run. */
const stepPauseMs = 5;
/** The longest wait for exact counts. Clients wait 30 s for a control response. */
const maxWaitMs = 20_000;
/** Producers can add aborted messages during every wait. */
const maxRepeatedReads = 16;

export class MessageCounter {
  /** Compaction and retention replace segments, which discards their entries. */
  readonly #indexes = new WeakMap<LogSegment, SegmentIndex>();
  /** The partitions whose scan has reached the limit, with the lowest requested offset. */
  readonly #unfinished = new Map<Partition, number>();
  readonly #maxBytesPerTurn: number | undefined;
  #budget: ScanBudget;
  /** A separate budget, because a timestamp must not make a count approximate. */
  #decodeBudget = new ScanBudget(maxDecodedBytes);
  #timer: NodeJS.Timeout | undefined;
  #incompleteCount = 0;
  #isClosed = false;

  constructor(maxBytesPerTurn?: number) {
    this.#maxBytesPerTurn = maxBytesPerTurn;
    this.#budget = new ScanBudget(maxBytesPerTurn);
  }

  get isScanning(): boolean {
    return this.#unfinished.size > 0;
  }

  /** Counts from `offset` to the last stable offset. An approximate count is never too low. */
  count(partition: Partition, offset: number): MessageCount {
    const { log, lastStableOffset } = partition;
    const from = Math.max(offset, log.logStartOffset);
    let count = 0;
    let isApproximate = false;
    let first: MessageCount['first'];
    for (const segment of from < lastStableOffset ? log.segments : []) {
      if (segment.nextOffset <= from) continue;
      this.#timer ??= setTimeout(() => this.#continueScans(), stepPauseMs).unref();
      const part = this.#countSegment(partition, segment, from, count === 0);
      count += part.count;
      isApproximate ||= part.isApproximate;
      first ??= part.first;
    }
    if (count > 0 && (isApproximate || first === undefined)) {
      this.#incompleteCount++;
      this.#unfinished.set(partition, Math.min(from, this.#unfinished.get(partition) ?? from));
    }
    return { count, first, isApproximate };
  }

  /**
   * Counts the messages from `offset` that wait behind an open transaction, without those of open
   * transactions. The result cannot be cached, so a long range is estimated from its offsets.
   */
  countBlocked({ log, lastStableOffset, highWatermark }: Partition, offset: number): MessageCount {
    const from = Math.max(offset, lastStableOffset, log.logStartOffset);
    if (from >= highWatermark) return { count: 0, isApproximate: false };
    const openSince = new Map(
      log.producers
        .activeProducers()
        .map((producer) => [producer.producerId, producer.currentTransactionFirstOffset]),
    );
    const budget = new ScanBudget(maxBlockedScanBytes);
    let count = 0;
    let next = from;
    while (next < highWatermark && !budget.isSpent) {
      const batch = budget.readBatch(log, next, highWatermark);
      if (batch === undefined) return { count, isApproximate: false };
      const start = readBaseOffset(batch, 0);
      const firstOpenOffset = openSince.get(readProducerId(batch, 0)) ?? -1;
      const isOpen = firstOpenOffset >= 0 && start >= firstOpenOffset;
      if (!isOpen && isMessageBatch(log, batch, 0))
        count += readRecordCount(batch, 0) - Math.max(0, next - start);
      next = readLastOffset(batch, 0) + 1;
    }
    const unreadCount = Math.max(0, highWatermark - next);
    return { count: count + unreadCount, isApproximate: unreadCount > 0 };
  }

  /** Runs `read`. If its counts exceed the budget, waits for their scans and runs it again. */
  async withExactCounts<Result>(read: () => Result): Promise<Result> {
    const deadlineMs = performance.now() + maxWaitMs;
    const hasTime = (): boolean => performance.now() < deadlineMs;
    for (let repeats = 0; ; repeats++) {
      const incompleteBefore = this.#incompleteCount;
      const result = read();
      if (this.#incompleteCount === incompleteBefore) return result;
      if (repeats === maxRepeatedReads || !hasTime()) return result;
      while (this.isScanning && !this.#isClosed && hasTime()) await sleep(stepPauseMs);
      if (this.#isClosed) return result;
    }
  }

  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#timer);
    this.#unfinished.clear();
  }

  #continueScans(): void {
    this.#timer = undefined;
    this.#decodeBudget = new ScanBudget(maxDecodedBytes);
    this.#budget = new ScanBudget(this.#maxBytesPerTurn);
    try {
      for (const [partition, offset] of [...this.#unfinished]) {
        if (this.#budget.isSpent) break;
        this.#unfinished.delete(partition);
        this.count(partition, offset);
      }
    } catch {
      // The next request repeats the failed read, and reports its error.
      this.#unfinished.clear();
    }
    // A long scan must not make the counts of the other partitions approximate.
    this.#budget = new ScanBudget(this.#maxBytesPerTurn);
  }

  #countSegment(
    { log, lastStableOffset }: Partition,
    segment: LogSegment,
    from: number,
    needsFirst: boolean,
  ): MessageCount {
    const budget = this.#budget;
    const index = this.#getIndex(log, segment, lastStableOffset);
    const scan = index.summary === undefined ? scanHeaders : scanBlocks;
    const isScanned = scan(log, segment, index, lastStableOffset, budget);
    const unreadFrom = Math.max(from, segment.baseOffset, index.scannedUntil);
    const unreadCount = isScanned
      ? 0
      : Math.max(0, Math.min(segment.nextOffset, lastStableOffset) - unreadFrom);
    const isApproximate = unreadCount > 0;
    const total = countRuns(index.runs) + unreadCount;
    const run = index.runs[findRun(index.runs, from)];
    if (run === undefined) return { count: unreadCount, isApproximate };
    if (!needsFirst) return { count: total, isApproximate };
    if (budget.isSpent && segment instanceof FileSegment && !index.firstMessages.has(from)) {
      const skippedCount = Math.max(0, run.count - (run.end - from));
      const isExact = !isApproximate && (from <= run.start || isDense(run));
      return { count: total - run.countBefore - skippedCount, isApproximate: !isExact };
    }
    const message = budget.measure(log, () => findFirst(log, segment, index, from, this.#decodeBudget));
    if (message === undefined) return { count: unreadCount, isApproximate };
    const { countBefore, ...first } = message;
    return { count: total - countBefore, first, isApproximate };
  }

  #getIndex(log: Log, segment: LogSegment, until: number): SegmentIndex {
    const { truncationCount } = log;
    const summary = segment instanceof FileSegment ? segment.summary : undefined;
    let index = this.#indexes.get(segment);
    // The last stable offset moves back if the replica leads again with an older high watermark.
    if (
      index?.truncationCount !== truncationCount ||
      index.summary !== summary ||
      index.scannedUntil > until
    ) {
      index = { runs: [], truncationCount, summary, firstMessages: new Map(), scannedUntil: 0 };
      this.#indexes.set(segment, index);
    }
    return index;
  }
}

/** Scans a segment in memory. Returns false if the budget has ended the scan. */
function scanHeaders(
  log: Log,
  segment: LogSegment,
  index: SegmentIndex,
  until: number,
  budget: ScanBudget,
): boolean {
  const visit = (start: number, end: number, count: number): void => addBatch(index.runs, start, end, count);
  index.scannedUntil = scanBatches(log, segment, index.scannedUntil, until, visit, budget);
  return !budget.isSpent || segment.isEnd(segment.find(index.scannedUntil));
}

/**
 * Adds at most one run per block, so that the runs of a large log fit in memory. Returns false if the budget
 * has ended the scan.
 */
function scanBlocks(
  log: Log,
  segment: LogSegment,
  index: SegmentIndex,
  until: number,
  budget: ScanBudget,
): boolean {
  for (;;) {
    const block = index.summary?.findBlock(index.scannedUntil);
    if (block === undefined) return true;
    const { baseOffset, nextOffset, recordCount } = block;
    const start = Math.max(baseOffset, index.scannedUntil);
    const end = Math.min(nextOffset, until);
    if (start >= end) return true;
    const hasAborts = log.producers.abortedTransactions(start, end).length > 0;
    let count = 0;
    let scannedUntil = end;
    if (!hasAborts && recordCount === nextOffset - baseOffset) count = end - start;
    else if (!hasAborts && start === baseOffset && end === nextOffset) count = recordCount;
    else if (budget.isSpent) return false;
    else {
      const lastBatchEnd = budget.measure(log, () =>
        scanBatches(log, segment, start, end, (_start, _end, batchCount) => {
          count += batchCount;
        }),
      );
      if (end < nextOffset) scannedUntil = lastBatchEnd;
    }
    index.scannedUntil = scannedUntil;
    addBatch(index.runs, start, index.scannedUntil, count);
    if (end < nextOffset) return true;
  }
}

/** Visits the batches with messages whose last offset is in [from, until). Returns where to continue. */
function scanBatches(
  log: Log,
  segment: LogSegment,
  from: number,
  until: number,
  visit: (start: number, end: number, count: number) => void,
  budget?: ScanBudget,
): number {
  let scannedUntil = from;
  for (let at = segment.find(from); !segment.isEnd(at); at = segment.next(at)) {
    const bytes = segment.bytes(at);
    const end = readLastOffset(bytes, at.position) + 1;
    if (end > until || budget?.isSpent) break;
    budget?.spend(headerCostBytes);
    if (isMessageBatch(log, bytes, at.position))
      visit(readBaseOffset(bytes, at.position), end, readRecordCount(bytes, at.position));
    scannedUntil = end;
    if (end === until) break;
  }
  return scannedUntil;
}

function addBatch(runs: Run[], start: number, end: number, count: number): void {
  if (count === 0) return;
  const last = runs.at(-1);
  if (last?.end === start && isDense(last) && isDense({ start, end, count })) {
    last.end = end;
    last.count += count;
  } else runs.push({ start, end, count, countBefore: countRuns(runs) });
}

function countRuns(runs: readonly Run[]): number {
  const last = runs.at(-1);
  return last === undefined ? 0 : last.countBefore + last.count;
}

/** Returns a segment's first scanned message at or after an offset. */
function findFirst(
  log: Log,
  segment: LogSegment,
  index: SegmentIndex,
  from: number,
  decodeBudget: ScanBudget,
): FirstMessage | undefined {
  const { runs, firstMessages } = index;
  const cached = firstMessages.get(from);
  const run = runs[findRun(runs, from)];
  if (cached !== undefined || run === undefined) return cached;
  const { count, firstOffset } = countTail(log, segment, run, Math.max(from, run.start));
  const location = segment.find(firstOffset);
  if (count === 0 || segment.isEnd(location)) return findFirst(log, segment, index, run.end, decodeBudget);
  const batch = segment.batch(location);
  const timestamp = readTimestamp(batch, firstOffset, decodeBudget);
  const countBefore = run.countBefore + run.count - count;
  if (timestamp === undefined) {
    // The estimate is not cached. After compaction, the base timestamp can be a delete horizon.
    const estimate = Math.min(readBaseTimestamp(batch, 0), readMaxTimestamp(batch, 0));
    return { offset: firstOffset, timestamp: estimate, countBefore };
  }
  const message = { offset: firstOffset, timestamp, countBefore };
  if (firstMessages.size === maxFirstMessages) firstMessages.clear();
  firstMessages.set(from, message);
  return message;
}

/** Returns a message's timestamp, or undefined if the budget is spent or its batch cannot be decoded. */
function readTimestamp(batch: Buffer, offset: number, budget: ScanBudget): number | undefined {
  if (readRecordCount(batch, 0) === 1 || isLogAppendTime(batch, 0)) return readMaxTimestamp(batch, 0);
  if (budget.isSpent) return undefined;
  const spendUncompressed: RecordFilter = (records) => {
    budget.spend(records.length);
    return () => true;
  };
  try {
    for (const record of decodeRecords(batch, codecs, undefined, spendUncompressed))
      if (record.offset >= offset) return record.timestamp;
  } catch (error) {
    if (!(error instanceof RecordError)) throw error;
  }
  return undefined;
}

/** Counts a run's messages from one of its offsets. */
function countTail(
  log: Log,
  segment: LogSegment,
  run: Run,
  from: number,
): { readonly count: number; readonly firstOffset: number } {
  if (isDense(run)) return { count: run.end - from, firstOffset: from };
  const tail = { count: 0, firstOffset: from };
  scanBatches(log, segment, from, run.end, (start, end, count) => {
    if (tail.count > 0 || count === 0) tail.count += count;
    else if (isDense({ start, end, count })) {
      tail.firstOffset = Math.max(from, start);
      tail.count = end - tail.firstOffset;
    } else {
      const records = [...decodeRecords(segment.batch(segment.find(start)), codecs)];
      const remaining = records.filter(({ offset }) => offset >= from);
      tail.firstOffset = remaining[0]?.offset ?? from;
      tail.count = remaining.length;
    }
  });
  return tail;
}

/** Returns the index of the first run that ends after `offset`. */
function findRun(runs: readonly Run[], offset: number): number {
  return partitionPoint(runs, ({ end }) => end <= offset);
}

function isDense({ start, end, count }: Omit<Run, 'countBefore'>): boolean {
  return count === end - start;
}
