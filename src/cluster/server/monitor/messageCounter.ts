/**
 * Counts the messages of a partition that a `read_committed` consumer receives. It scans the header of each
 * batch once, on the first request after the batch has become stable, so that producing costs nothing extra.
 * A block on disk is counted from its summary, unless it can contain aborted records.
 */

import { codecs } from '../../../formats/compression/codecs.ts';
import {
  readBaseOffset,
  readLastOffset,
  readMaxTimestamp,
  readRecordCount,
} from '../../../formats/protocol/recordBatch.ts';
import { decodeRecords } from '../../../formats/protocol/records.ts';
import { isMessageBatch } from '../../broker/clusterInspector.ts';
import { FileSegment } from '../../broker/log/fileSegment.ts';
import type { Log } from '../../broker/log/log.ts';
import type { LogSegment } from '../../broker/log/segment.ts';
import type { SegmentSummary } from '../../broker/log/segmentSummary.ts';
import type { Partition } from '../../broker/replica/partition.ts';
import type { MessageCount } from '../../diagnosis/clusterState.ts';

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
  /** The largest timestamp of the message's batch, which needs no decompression. */
  readonly timestamp: number;
  /** The number of the segment's messages before this one. */
  readonly countBefore: number;
}

const maxFirstMessages = 32;

export class MessageCounter {
  /** Compaction and retention replace segments, which discards their entries. */
  readonly #indexes = new WeakMap<LogSegment, SegmentIndex>();

  /** Counts from `offset` to the last stable offset. */
  count({ log, lastStableOffset }: Partition, offset: number): MessageCount {
    const from = Math.max(offset, log.logStartOffset);
    let count = 0;
    let first: MessageCount['first'];
    for (const segment of from < lastStableOffset ? log.segments : []) {
      if (segment.nextOffset <= from) continue;
      const index = this.#scan(log, segment, lastStableOffset);
      if (first === undefined) {
        const message = findFirst(log, segment, index, from);
        if (message === undefined) continue;
        first = { offset: message.offset, timestamp: message.timestamp };
        count -= message.countBefore;
      }
      count += countRuns(index.runs);
    }
    return { count, first, isApproximate: false };
  }

  #scan(log: Log, segment: LogSegment, until: number): SegmentIndex {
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
    if (summary === undefined) {
      const { runs, scannedUntil } = index;
      index.scannedUntil = scanBatches(log, segment, scannedUntil, until, (start, end, count) =>
        addBatch(runs, start, end, count),
      );
    } else scanBlocks(log, segment, index, until);
    return index;
  }
}

/** Adds at most one run per block, so that the runs of a large log fit in memory. */
function scanBlocks(log: Log, segment: LogSegment, index: SegmentIndex, until: number): void {
  for (;;) {
    const block = index.summary?.findBlock(index.scannedUntil);
    if (block === undefined) return;
    const { baseOffset, nextOffset, recordCount } = block;
    const start = Math.max(baseOffset, index.scannedUntil);
    const end = Math.min(nextOffset, until);
    if (start >= end) return;
    const hasAborts = log.producers.abortedTransactions(start, end).length > 0;
    let count = 0;
    index.scannedUntil = end;
    if (!hasAborts && recordCount === nextOffset - baseOffset) count = end - start;
    else if (!hasAborts && start === baseOffset && end === nextOffset) count = recordCount;
    else {
      const scannedUntil = scanBatches(log, segment, start, end, (_start, _end, batchCount) => {
        count += batchCount;
      });
      if (end < nextOffset) index.scannedUntil = scannedUntil;
    }
    addBatch(index.runs, start, index.scannedUntil, count);
    if (end < nextOffset) return;
  }
}

/** Visits the batches with messages whose last offset is in [from, until). Returns where to continue. */
function scanBatches(
  log: Log,
  segment: LogSegment,
  from: number,
  until: number,
  visit: (start: number, end: number, count: number) => void,
): number {
  let scannedUntil = from;
  for (let at = segment.find(from); !segment.isEnd(at); at = segment.next(at)) {
    const bytes = segment.bytes(at);
    const end = readLastOffset(bytes, at.position) + 1;
    if (end > until) break;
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
): FirstMessage | undefined {
  const { runs, firstMessages } = index;
  const cached = firstMessages.get(from);
  const run = runs[findRun(runs, from)];
  if (cached !== undefined || run === undefined) return cached;
  const { count, firstOffset } = countTail(log, segment, run, Math.max(from, run.start));
  const location = segment.find(firstOffset);
  if (count === 0 || segment.isEnd(location)) return findFirst(log, segment, index, run.end);
  const timestamp = readMaxTimestamp(segment.bytes(location), location.position);
  const message = { offset: firstOffset, timestamp, countBefore: run.countBefore + run.count - count };
  if (firstMessages.size === maxFirstMessages) firstMessages.clear();
  firstMessages.set(from, message);
  return message;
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
  let [low, high] = [0, runs.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((runs[middle] as Run).end <= offset) low = middle + 1;
    else high = middle;
  }
  return low;
}

function isDense({ start, end, count }: Omit<Run, 'countBefore'>): boolean {
  return count === end - start;
}
