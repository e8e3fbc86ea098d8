/**
 * The names and contents of a segment's files, as in Kafka. `.log` has the raw batches, `.index` maps offsets
 * to positions, and `.timeindex` maps timestamps to offsets. The indexes are for Kafka's tools; Eddy rebuilds
 * its own from the batches.
 */
import { readBatchSize, readLastOffset, readMaxTimestamp } from '../../../formats/protocol/recordBatch.ts';
import { indexIntervalBytes } from '../log/batchIndex.ts';
import { FileSegment } from '../log/fileSegment.ts';
import { type LogSegment, segmentParts } from '../log/segment.ts';
import type { Block } from '../log/segmentSummary.ts';
import type { StoredFiles } from './storage.ts';

/** One or more adjacent batches, for which each index has at most one entry. */
type IndexedRange = Pick<Block, 'nextOffset' | 'lastBatchPosition' | 'maxTimestamp' | 'maxTimestampOffset'>;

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
export function segmentBytes(segment: LogSegment): Buffer {
  return Buffer.concat([...segmentParts(segment)]);
}

/**
 * Builds both indexes with one entry per 4 KB of batches (`index.interval.bytes`). A `FileSegment` gets one
 * entry per block, so that its file is not read. The last batch and the largest timestamp are always
 * included. Recovery uses the last entry to detect missing records.
 */
export function buildSegmentIndexes(segment: LogSegment): {
  readonly index: Buffer;
  readonly timeIndex: Buffer;
} {
  const offsets: Buffer[] = [];
  const times: Buffer[] = [];
  let indexedPosition = 0;
  let newest = { timestamp: -1, offset: segment.baseOffset };
  let lastIndexedTimestamp = -1;
  const addTime = (): void => {
    if (newest.timestamp <= lastIndexedTimestamp) return;
    lastIndexedTimestamp = newest.timestamp;
    times.push(timeEntry(newest.timestamp, newest.offset - segment.baseOffset));
  };
  const ranges = segment instanceof FileSegment ? segment.summary.blocks : listBatchRanges(segment);
  for (const range of ranges) {
    const { nextOffset, lastBatchPosition, maxTimestamp, maxTimestampOffset } = range;
    if (maxTimestamp > newest.timestamp) newest = { timestamp: maxTimestamp, offset: maxTimestampOffset };
    if (lastBatchPosition - indexedPosition > indexIntervalBytes || range === ranges.at(-1)) {
      offsets.push(offsetEntry(nextOffset - 1 - segment.baseOffset, lastBatchPosition));
      addTime();
      indexedPosition = lastBatchPosition;
    }
  }
  return { index: Buffer.concat(offsets), timeIndex: Buffer.concat(times) };
}

function listBatchRanges(segment: LogSegment): readonly IndexedRange[] {
  const ranges: IndexedRange[] = [];
  let position = 0;
  for (let location = segment.first(); !segment.isEnd(location); location = segment.next(location)) {
    const bytes = segment.bytes(location);
    const offset = readLastOffset(bytes, location.position);
    const maxTimestamp = readMaxTimestamp(bytes, location.position);
    ranges.push({
      nextOffset: offset + 1,
      lastBatchPosition: position,
      maxTimestamp,
      maxTimestampOffset: offset,
    });
    position += readBatchSize(bytes, location.position);
  }
  return ranges;
}

export function offsetEntry(relativeOffset: number, position: number): Buffer {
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
