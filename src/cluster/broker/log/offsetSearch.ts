/**
 * Finds records by timestamp, for ListOffsets. The search first finds the segment, then the batch by its
 * header, and then the record. No other read of the log decodes a batch.
 */
import type { Compression } from '../../../formats/protocol/compression.ts';
import {
  RecordError,
  readBaseOffset,
  readLeaderEpoch,
  readMaxTimestamp,
} from '../../../formats/protocol/recordBatch.ts';
import { decodeRecords } from '../../../formats/protocol/records.ts';
import type { LogSegment } from './segment.ts';

export interface TimestampedOffset {
  readonly offset: number;
  readonly timestamp: number;
  /** The leader epoch of the batch, or -1 if unknown. */
  readonly leaderEpoch: number;
}

/** Returns the first record at or after `logStartOffset` whose timestamp is at least `timestamp`. */
export function findTimestamp(
  segments: readonly LogSegment[],
  timestamp: number,
  logStartOffset: number,
  compression: Compression | undefined,
): TimestampedOffset | undefined {
  for (const segment of segments) {
    let location = segment.findTimestamp(timestamp, logStartOffset);
    for (; !segment.isEnd(location); location = segment.next(location)) {
      if (readMaxTimestamp(segment.bytes(location), location.position) < timestamp) continue;
      const match = findInBatch(segment.batch(location), timestamp, logStartOffset, compression);
      if (match !== undefined) return match;
    }
  }
  return undefined;
}

/** Returns the first record with the largest timestamp in the log. */
export function findMaxTimestamp(
  segments: readonly LogSegment[],
  logStartOffset: number,
  compression: Compression | undefined,
): TimestampedOffset | undefined {
  const maxTimestamp = segments.reduce((max, segment) => Math.max(max, segment.maxTimestamp), -1);
  return maxTimestamp < 0 ? undefined : findTimestamp(segments, maxTimestamp, logStartOffset, compression);
}

function findInBatch(
  batch: Buffer,
  timestamp: number,
  logStartOffset: number,
  compression: Compression | undefined,
): TimestampedOffset | undefined {
  const leaderEpoch = readLeaderEpoch(batch, 0);
  try {
    for (const record of decodeRecords(batch, compression)) {
      if (record.timestamp < timestamp || record.offset < logStartOffset) continue;
      return { offset: record.offset, timestamp: record.timestamp, leaderEpoch };
    }
    return undefined;
  } catch (error) {
    if (!(error instanceof RecordError)) throw error;
    // The batch is malformed or no codec is available, so return the offset and timestamp from its header.
    // The consumer then starts at most one batch too early.
    return {
      offset: Math.max(readBaseOffset(batch, 0), logStartOffset),
      timestamp: readMaxTimestamp(batch, 0),
      leaderEpoch,
    };
  }
}
