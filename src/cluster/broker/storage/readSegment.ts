/**
 * Reads and verifies the batches in a segment file. A batch with only a damaged header is repaired in place.
 * Damage between two valid batches is repaired from other brokers' copies.
 */
import {
  batchHeaderSize,
  readBaseOffset,
  readBatchSize,
  readLeaderEpoch,
} from '../../../formats/protocol/recordBatch.ts';
import type { Segment } from '../log/segment.ts';
import {
  findBatchEnd,
  findNextValidBatch,
  isInSequence,
  isValidBatch,
  type LogPosition,
  readLogPosition,
  repairBatchFraming,
} from './batchScanning.ts';
import type { LogRepair } from './logRepair.ts';
import { getVerifiedEnd, markVerified } from './verifiedBytes.ts';

/**
 * Appends the file's batches to the segment.
 * @param previousEpoch the epoch of the last batch before this segment, or -1
 * @param nextSegmentStart the start of a later segment
 * @returns the end position and the epoch of the last valid batch
 */
export function readSegment(
  segment: Segment,
  bytes: Buffer,
  previousEpoch: number,
  nextSegmentStart: LogPosition,
  repair: LogRepair,
): { readonly end: number; readonly epoch: number } {
  const verifiedEnd = Math.min(getVerifiedEnd(bytes), bytes.length);
  let position = 0;
  let epoch = previousEpoch;
  while (position < bytes.length) {
    const before = { nextOffset: segment.nextOffset, epoch };
    // Another replica may have verified more bytes than this file has, if the last write to this file was
    // interrupted. The file can even end inside a batch header, so check that the header is complete first.
    const isVerified =
      position + batchHeaderSize <= verifiedEnd && position + readBatchSize(bytes, position) <= verifiedEnd;
    const isValid =
      (isVerified || isValidBatch(bytes, position)) &&
      isInSequence(bytes, position, before, nextSegmentStart);
    if (isValid && !isLastInLog(bytes, position, nextSegmentStart)) {
      epoch = readLeaderEpoch(bytes, position);
      if (!isVerified) repair.correctMaxTimestamp(bytes, position);
      segment.append(bytes, position);
      position += readBatchSize(bytes, position);
      continue;
    }
    const repaired = repairBatchHeader(bytes, position, before, nextSegmentStart, repair);
    if (repaired !== undefined) {
      if (!repaired.batch.equals(bytes.subarray(position, repaired.end))) repair.markModified(segment);
      epoch = readLeaderEpoch(repaired.batch, 0);
      repair.correctMaxTimestamp(repaired.batch, 0);
      segment.append(repaired.batch, 0);
      position = repaired.end;
      continue;
    }
    const next = findNextValidBatch(bytes, position + 1, before.nextOffset);
    if (next === undefined) return { end: position, epoch };
    repair.repairUpTo(segment, readBaseOffset(bytes, next));
    position = next;
  }
  if (!repair.isModified(segment)) markVerified(bytes, position);
  return { end: position, epoch };
}

/** The last batch of a log needs an extra check, because no later batch confirms its offset and epoch. */
function isLastInLog(bytes: Buffer, position: number, nextSegmentStart: LogPosition): boolean {
  const isNewest = nextSegmentStart.nextOffset === Number.POSITIVE_INFINITY;
  return isNewest && position + readBatchSize(bytes, position) === bytes.length;
}

/**
 * Returns the batch with a repaired header, and its end position in the file. Returns undefined if its
 * content is damaged.
 */
function repairBatchHeader(
  bytes: Buffer,
  position: number,
  before: LogPosition,
  nextSegmentStart: LogPosition,
  repair: LogRepair,
): { readonly batch: Buffer; readonly end: number } | undefined {
  const next = findBatchEnd(bytes, position) ?? findNextValidBatch(bytes, position + 1, before.nextOffset);
  const end = next ?? bytes.length;
  const framed = repairBatchFraming(bytes.subarray(position, end));
  const batch =
    framed && repair.repairPosition(framed, before, readLogPosition(bytes, end) ?? nextSegmentStart);
  return batch && { batch, end };
}
