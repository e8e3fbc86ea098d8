/** Reads batches across the segments of a log. */
import { partitionPoint } from '../../../base/collections/partitionPoint.ts';
import type { BufferLease } from './bufferLease.ts';
import type { Log } from './log.ts';
import type { LogSegment } from './segment.ts';

export interface LogReadResult {
  /** Views of the log's memory, with adjacent batches merged. They stay valid after any change to the log. */
  readonly records: readonly Buffer[];
  readonly bytes: number;
  /** The offset at which the next read continues. */
  readonly nextOffset: number;
}

/** See `Log.read`. */
export function readLog(
  { segments, logStartOffset, logEndOffset }: Log,
  offset: number,
  maxBytes: number,
  upperBound: number,
  minOneBatch: boolean,
  lease: BufferLease | undefined,
): LogReadResult {
  const records: Buffer[] = [];
  let bytes = 0;
  let nextOffset = offset;
  if (offset < logStartOffset || offset >= logEndOffset) return { records, bytes, nextOffset };
  for (let index = findSegmentIndex(segments, offset); index < segments.length; index++) {
    const segment = segments[index];
    if (segment === undefined) break;
    const needsBatch = minOneBatch && bytes === 0;
    const read = segment.read(nextOffset, maxBytes - bytes, upperBound, needsBatch, records, lease);
    bytes += read.bytes;
    if (read.bytes > 0) nextOffset = read.nextOffset;
    if (!read.reachedEnd) return { records, bytes, nextOffset };
  }
  // Continue at the log end offset, because compaction may have removed all records between the last batch
  // and the log end.
  return { records, bytes, nextOffset: logEndOffset };
}

/** Returns the index of the last segment that starts at or before `offset`. */
export function findSegmentIndex(segments: readonly LogSegment[], offset: number): number {
  return Math.max(0, partitionPoint(segments, ({ baseOffset }) => baseOffset <= offset) - 1);
}
