/**
 * Rebuilds the leader epoch cache of a recovered log from its batches. The checkpoint file supplies the
 * epochs that the batches do not fully show: epochs without records, and epochs whose first records were
 * deleted. Checkpoint entries that contradict the batches are ignored.
 */
import { readBaseOffset, readLastOffset, readLeaderEpoch } from '../../../formats/protocol/recordBatch.ts';
import { FileSegment } from '../log/fileSegment.ts';
import { type EpochEntry, LeaderEpochCache } from '../log/leaderEpochCache.ts';
import type { LogSegment } from '../log/segment.ts';
import { type EpochRun, extendEpochRuns } from '../log/segmentSummary.ts';

/**
 * The range of offsets at which an epoch can have started. It extends from the end of the previous epoch's
 * last record to the epoch's first batch.
 */
interface EpochStartRange {
  readonly epoch: number;
  readonly minOffset: number;
  readonly maxOffset: number;
  readonly firstBatchOffset: number;
}

export function recoverEpochs(
  checkpoint: readonly EpochEntry[],
  segments: readonly LogSegment[],
): LeaderEpochCache {
  const epochs = new LeaderEpochCache();
  let checkpointIndex = 0;
  for (const { epoch, minOffset, maxOffset, firstBatchOffset } of findEpochStartRanges(segments)) {
    let start = firstBatchOffset;
    for (let entry = checkpoint[checkpointIndex]; entry !== undefined && entry.epoch <= epoch;) {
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

/**
 * Returns one range per epoch in the batches. A final range covers all epochs that may have started after the
 * last record.
 */
function findEpochStartRanges(segments: readonly LogSegment[]): readonly EpochStartRange[] {
  const ranges: EpochStartRange[] = [];
  let latestEpoch = -1;
  let end = 0;
  for (const { epoch, baseOffset, nextOffset } of segments.flatMap(listEpochRuns)) {
    if (epoch > latestEpoch) {
      // If the start of the log was deleted, the first epoch can start anywhere in the first segment.
      const maxOffset = latestEpoch === -1 ? unbounded : baseOffset;
      latestEpoch = epoch;
      ranges.push({ epoch, minOffset: end, maxOffset, firstBatchOffset: baseOffset });
    }
    end = nextOffset;
  }
  return [...ranges, { epoch: unbounded, minOffset: end, maxOffset: unbounded, firstBatchOffset: unbounded }];
}

function listEpochRuns(segment: LogSegment): readonly EpochRun[] {
  if (segment instanceof FileSegment) return segment.summary.epochs;
  const runs: EpochRun[] = [];
  for (let location = segment.first(); !segment.isEnd(location); location = segment.next(location)) {
    const bytes = segment.bytes(location);
    const { position } = location;
    const nextOffset = readLastOffset(bytes, position) + 1;
    extendEpochRuns(runs, readLeaderEpoch(bytes, position), readBaseOffset(bytes, position), nextOffset);
  }
  return runs;
}
