/**
 * Reads one page of matching messages from the start or from the end of partition ranges. The scan is bounded
 * in count and time, and the result contains the ranges for the next page.
 */
import type { StoredRecord } from '../../messages/message.ts';
import type { ClusterService } from '../clusterService.ts';
import { findNewestOffsets } from './newestOffsets.ts';
import { readInOrder } from './readInOrder.ts';
import type { BoundedRange } from './readRanges.ts';

export interface PageRequest {
  /** The ranges of one topic. */
  readonly ranges: readonly BoundedRange[];
  /** If true, the page has the newest matches. */
  readonly isBackward: boolean;
  readonly isFiltered: boolean;
  readonly maxMessages: number;
  /** The limit for the sum of `measure`. A page always has room for one message. */
  readonly maxSize: number;
  measure(record: StoredRecord): number;
  /** Decodes the messages and returns the matching ones. */
  select(records: readonly StoredRecord[]): Promise<readonly StoredRecord[]>;
  readonly signal: AbortSignal;
}

export interface Page {
  /** Oldest first. */
  readonly records: readonly StoredRecord[];
  readonly scannedCount: number;
  /** Empty if the ranges were read completely. */
  readonly remaining: readonly BoundedRange[];
}

const maxScannedMessages = 50_000;
const scanTimeoutMs = 20_000;

/** @throws {KafkaError} */
export async function readPage(service: ClusterService, request: PageRequest): Promise<Page> {
  const ranges = request.ranges.filter(hasMessages);
  if (ranges.length === 0) return { records: [], scannedCount: 0, remaining: [] };
  const page = await (request.isBackward ? readBackward : readForward)(service, { ...request, ranges });
  return { ...page, remaining: page.remaining.filter(hasMessages) };
}

async function readForward(service: ClusterService, request: PageRequest): Promise<Page> {
  const deadline = performance.now() + scanTimeoutMs;
  const nextOffsets = new Map<number, number>();
  const records: StoredRecord[] = [];
  const fits = createBudget(request);
  let scannedCount = 0;
  let isStopped = false;
  await readInOrder(service, request.ranges, async (batch) => {
    const matches = new Map((await request.select(batch)).map((match) => [toPosition(match), match]));
    for (const record of batch) {
      const match = matches.get(toPosition(record));
      isStopped = scannedCount === maxScannedMessages || (match !== undefined && !fits(match));
      if (isStopped) return false;
      if (match !== undefined) records.push(match);
      nextOffsets.set(record.partition, record.offset + 1);
      scannedCount += 1;
    }
    isStopped = request.signal.aborted || performance.now() > deadline;
    return !isStopped;
  });
  const rest = request.ranges.map((range) => ({
    ...range,
    offset: nextOffsets.get(range.partition) ?? range.offset,
  }));
  return { records, scannedCount, remaining: isStopped ? rest : [] };
}

async function readBackward(service: ClusterService, request: PageRequest): Promise<Page> {
  const deadline = performance.now() + scanTimeoutMs;
  const starts = await findScanStarts(service, request);
  const tails = request.ranges.map((range, index) => ({
    ...range,
    offset: starts.get(index) ?? range.until,
  }));
  let newest: readonly StoredRecord[] = [];
  let [scannedCount, matchCount, isStopped] = [0, 0, false];
  await readInOrder(service, tails, async (batch) => {
    const matches = await request.select(batch);
    scannedCount += batch.length;
    matchCount += matches.length;
    newest = [...newest, ...matches].slice(-request.maxMessages);
    isStopped = request.signal.aborted || performance.now() > deadline;
    return !isStopped;
  });
  if (isStopped)
    throw new Error(
      `The newest messages could not be searched within ${scanTimeoutMs / 1000} s. Set a start position.`,
    );
  const fits = createBudget(request);
  const records = newest.slice(newest.findLastIndex((record) => !fits(record)) + 1);
  const remaining = request.ranges.map((range, index) => {
    // If matches were dropped, the next page scans their offsets again.
    const first = records.find(({ partition }) => partition === range.partition);
    return {
      ...range,
      until: (matchCount > records.length ? first?.offset : starts.get(index)) ?? range.until,
    };
  });
  // Without a filter, a short page means that only gaps and transaction markers are left.
  const isExhausted =
    !request.isFiltered && matchCount === records.length && matchCount < request.maxMessages;
  return { records, scannedCount, remaining: isExhausted ? [] : remaining };
}

/** Returns the start offsets by the index of the range. */
async function findScanStarts(
  service: ClusterService,
  { ranges, isFiltered, maxMessages }: PageRequest,
): Promise<ReadonlyMap<number, number>> {
  const share = Math.ceil(maxScannedMessages / ranges.length);
  if (isFiltered)
    return new Map(ranges.map(({ offset, until }, index) => [index, Math.max(offset, until - share)]));
  const offsets = ranges.map(({ offset, until, ...partition }) => ({
    ...partition,
    low: offset,
    high: until,
  }));
  return await findNewestOffsets(service, offsets, maxMessages);
}

/** Returns a function that adds a message to the totals, and reports whether they are within the limits. */
function createBudget({ maxMessages, maxSize, measure }: PageRequest): (record: StoredRecord) => boolean {
  let [count, size] = [0, 0];
  return (record) => {
    count += 1;
    size += measure(record);
    return count === 1 || (count <= maxMessages && size <= maxSize);
  };
}

function hasMessages({ offset, until }: BoundedRange): boolean {
  return offset < until;
}

function toPosition({ partition, offset }: StoredRecord): string {
  return `${partition}:${offset}`;
}
