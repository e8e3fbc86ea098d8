/**
 * Where leader epochs begin in a log that was read from files. Its batches say it; the checkpoint adds what
 * no batch shows: an epoch in which nothing was written, or whose first records are gone. What contradicts
 * the batches is not believed.
 */
import { readBaseOffset, readLastOffset, readLeaderEpoch } from '../../protocol/recordBatch.ts';
import { type EpochEntry, LeaderEpochCache } from '../log/leaderEpochCache.ts';
import type { Segment } from '../log/segment.ts';

/**
 * An epoch begins behind the last record of the one before it, and no later than with its own first batch.
 */
interface EpochStartRange {
  readonly epoch: number;
  readonly minOffset: number;
  readonly maxOffset: number;
  readonly firstBatchOffset: number;
}

export function recoverEpochs(
  checkpoint: readonly EpochEntry[],
  segments: readonly Segment[],
): LeaderEpochCache {
  const epochs = new LeaderEpochCache();
  let checkpointIndex = 0;
  for (const { epoch, minOffset, maxOffset, firstBatchOffset } of findEpochStartRanges(segments)) {
    let start = firstBatchOffset;
    for (let entry = checkpoint[checkpointIndex]; entry !== undefined && entry.epoch <= epoch; ) {
      const isPossible = entry.startOffset >= minOffset && entry.startOffset <= maxOffset;
      if (isPossible && entry.epoch === epoch) start = entry.startOffset;
      else if (isPossible) epochs.assign(entry.epoch, entry.startOffset);
      entry = checkpoint[++checkpointIndex];
    }
    if (epoch !== unbounded) epochs.assign(epoch, start);
  }
  return epochs;
}

const unbounded = Number.POSITIVE_INFINITY;

/** The last one stands for all epochs that may have begun behind the last record. */
function findEpochStartRanges(segments: readonly Segment[]): readonly EpochStartRange[] {
  const ranges: EpochStartRange[] = [];
  let latestEpoch = -1;
  let end = 0;
  for (const segment of segments) {
    for (let location = segment.first(); !segment.isEnd(location); location = segment.next(location)) {
      const bytes = segment.bytes(location);
      const epoch = readLeaderEpoch(bytes, location.position);
      if (epoch > latestEpoch) {
        const firstBatchOffset = readBaseOffset(bytes, location.position);
        // A log whose beginning was deleted begins somewhere in its first segment.
        const maxOffset = latestEpoch === -1 ? unbounded : firstBatchOffset;
        latestEpoch = epoch;
        ranges.push({ epoch, minOffset: end, maxOffset, firstBatchOffset });
      }
      end = readLastOffset(bytes, location.position) + 1;
    }
  }
  return [...ranges, { epoch: unbounded, minOffset: end, maxOffset: unbounded, firstBatchOffset: unbounded }];
}
