/** Decides whether some partitions are offline, so that all views agree. */
import type { PartitionInfo } from './model.ts';

/** The metadata can still list an unreachable broker as a leader. */
export function findOutage(
  partitions: readonly PartitionInfo[],
  unreachableBrokers: ReadonlySet<number>,
): 'noLeader' | 'leaderUnreachable' | undefined {
  if (partitions.some(({ leader }) => leader < 0)) return 'noLeader';
  return partitions.some(({ leader }) => unreachableBrokers.has(leader)) ? 'leaderUnreachable' : undefined;
}
