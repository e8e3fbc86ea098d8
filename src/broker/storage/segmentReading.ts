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
import { rememberWhole, wholeUpTo } from './checkedBytes.ts';
import type { LogMender } from './logMender.ts';
import {
  endOfContent,
  findWhole,
  isInPlace,
  isWhole,
  type LogPlace,
  placeAt,
  withWholeContent,
} from './wholeBatches.ts';

/**
 * Takes them into a segment.
 * @param epochBefore of the last batch before this segment, -1 when there is none
 * @param later where a later segment begins
 * @returns where the last whole batch ends, and its epoch
 */
export function readSegment(
  segment: Segment,
  bytes: Buffer,
  epochBefore: number,
  later: LogPlace,
  mender: LogMender,
): { readonly end: number; readonly epoch: number } {
  const known = Math.min(wholeUpTo(bytes), bytes.length);
  let position = 0;
  let epoch = epochBefore;
  while (position < bytes.length) {
    const before = { nextOffset: segment.nextOffset, epoch };
    // Another's whole copy may go on where this file was torn, even in a batch's header.
    const isKnown = position + batchHeaderSize <= known && position + readBatchSize(bytes, position) <= known;
    const isHealthy = (isKnown || isWhole(bytes, position)) && isInPlace(bytes, position, before, later);
    if (isHealthy && !isLastOfAll(bytes, position, later)) {
      epoch = readLeaderEpoch(bytes, position);
      segment.append(bytes, position);
      position += readBatchSize(bytes, position);
      continue;
    }
    const found = withMendedHeader(bytes, position, before, later, mender);
    if (found !== undefined) {
      if (!found.batch.equals(bytes.subarray(position, found.end))) mender.touched(segment);
      epoch = readLeaderEpoch(found.batch, 0);
      segment.append(found.batch, 0);
      position = found.end;
      continue;
    }
    const next = findWhole(bytes, position + 1, before.nextOffset);
    if (next === undefined) return { end: position, epoch };
    mender.mend(segment, readBaseOffset(bytes, next));
    position = next;
  }
  if (!mender.hasTouched(segment)) rememberWhole(bytes, position);
  return { end: position, epoch };
}

/** Behind the last batch of a log nothing contradicts what it says of its place. */
function isLastOfAll(bytes: Buffer, position: number, later: LogPlace): boolean {
  const isNewest = later.nextOffset === Number.POSITIVE_INFINITY;
  return isNewest && position + readBatchSize(bytes, position) === bytes.length;
}

/** The batch at a position as it was written, when its contents are whole, and where it ends in the file. */
function withMendedHeader(
  bytes: Buffer,
  position: number,
  before: LogPlace,
  later: LogPlace,
  mender: LogMender,
): { readonly batch: Buffer; readonly end: number } | undefined {
  const next = endOfContent(bytes, position) ?? findWhole(bytes, position + 1, before.nextOffset);
  const end = next ?? bytes.length;
  const whole = withWholeContent(bytes.subarray(position, end));
  const batch = whole && mender.inPlace(whole, before, placeAt(bytes, end) ?? later);
  return batch && { batch, end };
}
