/**
 * The names and contents of a segment's files, as in Kafka. `.log` has the raw batches, `.index` maps offsets
 * to positions, and `.timeindex` maps timestamps to offsets. The indexes are for Kafka's tools; Eddy rebuilds
 * its own from the batches.
 */
import { readBatchSize, readLastOffset, readMaxTimestamp } from '../../../formats/protocol/recordBatch.ts';
import { indexIntervalBytes } from '../log/batchIndex.ts';
import type { Segment } from '../log/segment.ts';
import type { StoredFiles } from './storage.ts';

const offsetEntrySize = 8;
const timeEntrySize = 12;

/** Returns a segment's file name without the suffix: the base offset, padded to 20 digits. */
export function segmentName(baseOffset: number): string {
  return String(baseOffset).padStart(20, '0');
}

/** Returns the base offsets of the segments in a directory, in ascending order. */
export function listBaseOffsets(files: StoredFiles): readonly number[] {
  const bases = [...files.keys()].map(parseBaseOffset).filter((base) => base !== undefined);
  return bases.sort((a, b) => a - b);
}

/** Returns the base offset of a `.log` file, or undefined for any other file. */
function parseBaseOffset(name: string): number | undefined {
  const [, digits] = /^(\d{20})\.log$/.exec(name) ?? [];
  return digits === undefined ? undefined : Number(digits);
}

/**
 * Returns a segment's base offset and last offset from its `.index` file. Returns undefined for an empty
 * index or any other file.
 */
export function readIndexedRange(
  name: string,
  bytes: Buffer,
): readonly [base: number, last: number] | undefined {
  const [, digits] = /^(\d{20})\.index$/.exec(name) ?? [];
  const end = bytes.length - (bytes.length % offsetEntrySize);
  if (digits === undefined || end === 0) return undefined;
  return [Number(digits), Number(digits) + bytes.readInt32BE(end - offsetEntrySize)];
}

/** Returns the contents of the segment's `.log` file. */
export function segmentBytes(segment: Segment): Buffer {
  const views: Buffer[] = [];
  segment.read(segment.baseOffset, Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY, true, views);
  return Buffer.concat(views);
}

/**
 * Builds both indexes with one entry per 4 KB of batches (`index.interval.bytes`). The last batch and the
 * largest timestamp are always included. Recovery uses the last entry to detect missing records.
 */
export function buildSegmentIndexes(segment: Segment): {
  readonly index: Buffer;
  readonly timeIndex: Buffer;
} {
  const offsets: Buffer[] = [];
  const times: Buffer[] = [];
  let position = 0;
  let unindexedBytes = 0;
  let newest = { timestamp: -1, offset: segment.baseOffset };
  let lastIndexedTimestamp = -1;
  const addTime = (): void => {
    if (newest.timestamp <= lastIndexedTimestamp) return;
    lastIndexedTimestamp = newest.timestamp;
    times.push(timeEntry(newest.timestamp, newest.offset - segment.baseOffset));
  };
  for (let location = segment.first(); !segment.isEnd(location); location = segment.next(location)) {
    const bytes = segment.bytes(location);
    const offset = readLastOffset(bytes, location.position);
    const timestamp = readMaxTimestamp(bytes, location.position);
    if (timestamp > newest.timestamp) newest = { timestamp, offset };
    const size = readBatchSize(bytes, location.position);
    const isLast = segment.isEnd(segment.next(location));
    if (unindexedBytes > indexIntervalBytes || isLast) {
      offsets.push(offsetEntry(offset - segment.baseOffset, position));
      addTime();
      unindexedBytes = 0;
    }
    position += size;
    unindexedBytes += size;
  }
  return { index: Buffer.concat(offsets), timeIndex: Buffer.concat(times) };
}

function offsetEntry(relativeOffset: number, position: number): Buffer {
  const entry = Buffer.alloc(offsetEntrySize);
  entry.writeInt32BE(relativeOffset, 0);
  entry.writeInt32BE(position, 4);
  return entry;
}

function timeEntry(timestamp: number, relativeOffset: number): Buffer {
  const entry = Buffer.alloc(timeEntrySize);
  entry.writeBigInt64BE(BigInt(timestamp), 0);
  entry.writeInt32BE(relativeOffset, 8);
  return entry;
}
