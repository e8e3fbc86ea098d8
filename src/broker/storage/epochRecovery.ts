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
interface Beginning {
  readonly epoch: number;
  readonly least: number;
  readonly most: number;
  readonly first: number;
}

export function recoverEpochs(
  checkpoint: readonly EpochEntry[],
  segments: readonly Segment[],
): LeaderEpochCache {
  const epochs = new LeaderEpochCache();
  let known = 0;
  for (const { epoch, least, most, first } of beginningsOf(segments)) {
    let start = first;
    for (let entry = checkpoint[known]; entry !== undefined && entry.epoch <= epoch; ) {
      const isPossible = entry.startOffset >= least && entry.startOffset <= most;
      if (isPossible && entry.epoch === epoch) start = entry.startOffset;
      else if (isPossible) epochs.assign(entry.epoch, entry.startOffset);
      entry = checkpoint[++known];
    }
    if (epoch !== ever) epochs.assign(epoch, start);
  }
  return epochs;
}

const ever = Number.POSITIVE_INFINITY;

/** The last one stands for all epochs that may have begun behind the last record. */
function beginningsOf(segments: readonly Segment[]): readonly Beginning[] {
  const beginnings: Beginning[] = [];
  let latest = -1;
  let end = 0;
  for (const segment of segments) {
    for (let place = segment.first(); !segment.isEnd(place); place = segment.next(place)) {
      const bytes = segment.bytes(place);
      const epoch = readLeaderEpoch(bytes, place.position);
      if (epoch > latest) {
        const first = readBaseOffset(bytes, place.position);
        // A log whose beginning was deleted begins somewhere in its first segment.
        const most = latest === -1 ? ever : first;
        latest = epoch;
        beginnings.push({ epoch, least: end, most, first });
      }
      end = readLastOffset(bytes, place.position) + 1;
    }
  }
  return [...beginnings, { epoch: ever, least: end, most: ever, first: ever }];
}
