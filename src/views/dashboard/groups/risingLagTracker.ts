/** Finds the groups that fall behind, for the side bar. It uses the same thresholds as the Groups view. */
import type { ClusterSnapshot } from '../../../services/clusters/live/clusterSnapshot.ts';
import { maxSampleGapMs } from './lagHistory.ts';
import { computeLagTrend } from './rates.ts';

interface CommitSample {
  readonly at: number;
  readonly committed: number;
  readonly end: number;
}

interface PartitionTrend {
  readonly committed: number;
  /** The commit that started the current period. Undefined until a commit is observed. */
  readonly start?: CommitSample;
  readonly isRising?: boolean;
}

const minPeriodMs = 4_000;

export class RisingLagTracker {
  #trends: ReadonlyMap<string, PartitionTrend> = new Map();
  #updatedAt = 0;

  /** Returns the IDs of the groups whose lag rises in a partition. */
  update(snapshot: Pick<ClusterSnapshot, 'at' | 'groups' | 'offsetsAt'> | undefined): ReadonlySet<string> {
    const groupIds = new Set<string>();
    // A remote cluster is polled too rarely to observe single commits.
    if (snapshot === undefined || snapshot.offsetsAt !== undefined) return groupIds;
    const { at, groups } = snapshot;
    if (at - this.#updatedAt > maxSampleGapMs) this.#trends = new Map();
    const trends = new Map<string, PartitionTrend>();
    for (const { groupId, partitions } of groups) {
      for (const { topic, partition, committed, end } of partitions) {
        if (committed === undefined || end === undefined || committed >= end) continue;
        const key = `${topic}/${partition}/${groupId}`;
        const trend = advanceTrend(this.#trends.get(key), { at, committed, end });
        trends.set(key, trend);
        if (trend.isRising) groupIds.add(groupId);
      }
    }
    this.#trends = trends;
    this.#updatedAt = at;
    return groupIds;
  }
}

/** Measures from commit to commit, because every lag rises between commits. */
function advanceTrend(previous: PartitionTrend | undefined, sample: CommitSample): PartitionTrend {
  const { at, committed, end } = sample;
  if (previous === undefined || committed < previous.committed) return { committed };
  if (committed === previous.committed) return previous;
  const { start = sample } = previous;
  if (at - start.at < minPeriodMs) return { ...previous, committed, start };
  const seconds = (at - start.at) / 1_000;
  const rates = {
    producedPerSecond: (end - start.end) / seconds,
    consumedPerSecond: (committed - start.committed) / seconds,
  };
  return { committed, start: sample, isRising: computeLagTrend(rates, end - committed).kind === 'rising' };
}
