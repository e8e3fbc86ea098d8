/** Finds the batches that a compacted segment in memory can share with another replica. */
import type { Compression } from '../../../formats/protocol/compression.ts';
import {
  batchPositions,
  batchView,
  readBaseOffset,
  readDeleteHorizon,
  readLeaderEpoch,
  readRecordCount,
} from '../../../formats/protocol/recordBatch.ts';
import { tryDecodeRecords } from './cleanBatch.ts';
import type { Log } from './log.ts';
import { type Segment, segmentParts } from './segment.ts';

/**
 * Returns another replica's batches in the range of `cleaned`, by base offset. Skips replicas with more
 * records in that range, because a shared buffer would retain these records.
 */
export function findReplicaBatches(
  cleaned: Segment,
  otherLogs: readonly Log[],
): ReadonlyMap<number, Buffer> | undefined {
  for (const log of otherLogs) {
    const startOffset = Math.max(cleaned.baseOffset, log.logStartOffset);
    const { records, nextOffset } = log.read(startOffset, 2 * cleaned.sizeBytes, cleaned.nextOffset, false);
    if (nextOffset < cleaned.nextOffset || countRecords(records) > countRecords(segmentParts(cleaned)))
      continue;
    const batches = new Map<number, Buffer>();
    for (const view of records) {
      for (const position of batchPositions(view))
        batches.set(readBaseOffset(view, position), batchView(view, position));
    }
    return batches;
  }
  return undefined;
}

/** Compares two batches with the same base offset. Their delete horizons may differ. */
export function haveSameRecords(left: Buffer, right: Buffer, compression: Compression | undefined): boolean {
  if (left.equals(right)) return true;
  if (readDeleteHorizon(left, 0) === undefined || readDeleteHorizon(right, 0) === undefined) return false;
  // The leader epoch and the offset identify a record.
  if (readLeaderEpoch(left, 0) !== readLeaderEpoch(right, 0)) return false;
  const leftRecords = tryDecodeRecords(left, compression);
  const rightRecords = tryDecodeRecords(right, compression);
  if (leftRecords === undefined || leftRecords.length !== rightRecords?.length) return false;
  return leftRecords.every(({ offset }, index) => offset === rightRecords[index]?.offset);
}

function countRecords(views: Iterable<Buffer>): number {
  let count = 0;
  for (const view of views) {
    for (const position of batchPositions(view)) count += readRecordCount(view, position);
  }
  return count;
}
