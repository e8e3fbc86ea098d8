/**
 * The batches of one segment's file: each is checked, and one whose header alone is damaged is put right.
 * What is damaged between two whole ones is mended from the copies of other nodes.
 */
import {
  batchHeaderSize,
  readBaseOffset,
  readBatchSize,
  readLeaderEpoch,
} from '../../protocol/recordBatch.ts';
import type { Segment } from '../log/segment.ts';
import { getVerifiedEnd, markVerified } from './checkedBytes.ts';
import type { LogRepair } from './logMender.ts';
import {
  findBatchEnd,
  findNextValidBatch,
  isInSequence,
  isValidBatch,
  type LogPosition,
  readLogPosition,
  repairBatchFraming,
} from './wholeBatches.ts';

/**
 * Takes them into a segment.
 * @param previousEpoch of the last batch before this segment, -1 when there is none
 * @param nextSegmentStart where a later segment begins
 * @returns where the last whole batch ends, and its epoch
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
    // Another's whole copy may go on where this file was torn, even in a batch's header.
    const isVerified =
      position + batchHeaderSize <= verifiedEnd && position + readBatchSize(bytes, position) <= verifiedEnd;
    const isValid =
      (isVerified || isValidBatch(bytes, position)) &&
      isInSequence(bytes, position, before, nextSegmentStart);
    if (isValid && !isLastInLog(bytes, position, nextSegmentStart)) {
      epoch = readLeaderEpoch(bytes, position);
      segment.append(bytes, position);
      position += readBatchSize(bytes, position);
      continue;
    }
    const repaired = repairBatchHeader(bytes, position, before, nextSegmentStart, repair);
    if (repaired !== undefined) {
      if (!repaired.batch.equals(bytes.subarray(position, repaired.end))) repair.markModified(segment);
      epoch = readLeaderEpoch(repaired.batch, 0);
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

/** Behind the last batch of a log nothing contradicts what it says of its place. */
function isLastInLog(bytes: Buffer, position: number, nextSegmentStart: LogPosition): boolean {
  const isNewest = nextSegmentStart.nextOffset === Number.POSITIVE_INFINITY;
  return isNewest && position + readBatchSize(bytes, position) === bytes.length;
}

/** The batch at a position as it was written, when its contents are whole, and where it ends in the file. */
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
