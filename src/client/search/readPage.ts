/**
 * Reads one page of matching messages from the start or from the end of partition ranges. The result
 * contains the ranges for the next page.
 */
import type { StoredRecord } from '../../formats/messages/message.ts';
import { mergeByTime } from '../../formats/messages/timeMerge.ts';
import type { ClusterService } from '../clusterService.ts';
import { findNewestOffsets } from '../consume/newestOffsets.ts';
import type { BoundedRange } from '../consume/readRanges.ts';
import { joinRanges, scanRanges } from './scanRanges.ts';
import type { ScanRequest } from './scanRequest.ts';
import { countOffsets } from './scanState.ts';

export interface PageRequest extends Pick<ScanRequest, 'prefilter' | 'select' | 'signal'> {
  /** The ranges of one topic. */
  readonly ranges: readonly BoundedRange[];
  /** If true, the page has the newest matches. */
  readonly isBackward: boolean;
  readonly isFiltered: boolean;
  readonly maxMessages: number;
  /** The limit for the sum of `measure`. A page always has room for one message. */
  readonly maxSize: number;
  measure(record: StoredRecord): number;
}

export interface Page {
  /** Oldest first. */
  readonly records: readonly StoredRecord[];
  readonly scannedCount: number;
  /** Empty if the ranges were read completely. */
  readonly remaining: readonly BoundedRange[];
  /** True if messages of the ranges were deleted before they could be read. */
  readonly hasDeleted: boolean;
}

/**
 * After an abort, the page has the matches that were found so far.
 * @throws {KafkaError}
 */
export async function readPage(service: ClusterService, request: PageRequest): Promise<Page> {
  const ranges = request.ranges.filter(hasMessages);
  if (ranges.length === 0) return { records: [], scannedCount: 0, remaining: [], hasDeleted: false };
  if (!request.isBackward) return await scanPage(service, request, 'oldestFirst');
  const hasHoles = new Set(ranges.map(({ partition }) => partition)).size < ranges.length;
  const read = request.isFiltered || hasHoles ? searchNewest : readNewest;
  return trimPage(await read(service, { ...request, ranges }), request);
}

async function scanPage(
  service: ClusterService,
  request: PageRequest,
  order: ScanRequest['order'],
): Promise<Page> {
  const records: StoredRecord[] = [];
  const { searchedCount, remaining, hasDeleted } = await scanRanges(service, {
    ...request,
    order,
    maxMatches: request.maxMessages,
    onMatches: (matches) => records.push(...matches),
  });
  // Without a filter, the exact count is known. The offsets include transaction markers.
  return {
    records,
    scannedCount: request.isFiltered ? searchedCount : records.length,
    remaining,
    hasDeleted,
  };
}

/** Reads only the offsets that the page needs, which are far fewer than a window of the scanner. */
async function readNewest(service: ClusterService, request: PageRequest): Promise<Page> {
  const { ranges, maxMessages } = request;
  const offsets = ranges.map(({ offset, until, ...partition }) => ({
    ...partition,
    low: offset,
    high: until,
  }));
  const starts = await findNewestOffsets(service, offsets, maxMessages);
  const { heads, tails } = splitRanges(ranges, (_, index) => starts.get(index));
  const page = await scanPage(service, { ...request, ranges: tails, maxSize: Infinity }, 'newestFirst');
  // A short page means that only gaps and transaction markers are left.
  if (page.remaining.length === 0 && page.records.length < maxMessages) return page;
  return { ...page, remaining: joinRanges([...heads, ...page.remaining]) };
}

/**
 * The scanner goes back further in time in a quiet partition than in a busy one. A full page is therefore
 * final only when no unsearched message is newer than its oldest match.
 */
async function searchNewest(service: ClusterService, request: PageRequest): Promise<Page> {
  let page = trimPage(await scanPage(service, request, 'newestFirst'), request);
  while (page.remaining.length > 0 && page.records[0] !== undefined && !request.signal?.aborted) {
    const partitions = new Map(page.remaining.map((range) => [range.partition, range]));
    const found = await service.offsetsForTime([...partitions.values()], page.records[0].timestamp + 1);
    const starts = new Map(found.map(({ partition, offset }) => [partition, offset]));
    const { heads, tails } = splitRanges(page.remaining, ({ partition }) => starts.get(partition));
    const newer = await scanPage(service, { ...request, ranges: tails }, 'newestFirst');
    const records = [...page.records, ...newer.records];
    const remaining = [...heads, ...newer.remaining];
    const hasDeleted = page.hasDeleted || newer.hasDeleted;
    page = trimPage({ ...page, records, remaining, hasDeleted }, request);
    if (!newer.records.some((record) => page.records.includes(record))) break;
  }
  return { ...page, scannedCount: countOffsets(request.ranges) - countOffsets(page.remaining) };
}

/** Keeps the newest matches that fit. The next page starts at the last dropped match of each partition. */
function trimPage(page: Page, request: PageRequest): Page {
  const sorted = mergeByTime(page.records);
  const fits = createBudget(request);
  const start = sorted.findLastIndex((record) => !fits(record)) + 1;
  const ends = new Map(sorted.slice(0, start).map(({ partition, offset }) => [partition, offset + 1]));
  const findEnd = ({ partition }: BoundedRange): number => ends.get(partition) ?? 0;
  const { heads } = splitRanges(request.ranges, findEnd);
  const { tails } = splitRanges(page.remaining, findEnd);
  return { ...page, records: sorted.slice(start), remaining: joinRanges([...heads, ...tails]) };
}

/** Splits each range at an offset, which defaults to its end. The parts can be empty. */
function splitRanges(
  ranges: readonly BoundedRange[],
  findOffset: (range: BoundedRange, index: number) => number | undefined,
): Record<'heads' | 'tails', readonly BoundedRange[]> {
  const heads: BoundedRange[] = [];
  const tails: BoundedRange[] = [];
  for (const [index, range] of ranges.entries()) {
    const offset = Math.min(range.until, Math.max(range.offset, findOffset(range, index) ?? range.until));
    heads.push({ ...range, until: offset });
    tails.push({ ...range, offset });
  }
  return { heads, tails };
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
