/** Polls for the stopped temporary groups. The snapshot is outdated while no view is watching. */
import type { PolledGroup } from './clusterSnapshot.ts';
import { isTemporaryGroupId } from './isTemporaryGroupId.ts';
import type { LiveCluster } from './liveCluster.ts';

export type FoldedGroupSource = Pick<LiveCluster, 'watch' | 'updateDemand' | 'snapshot'> & {
  readonly focus: Pick<LiveCluster['focus'], 'isReadingCode'>;
};

/** Returns those of the given groups that the views fold. */
export async function readFoldedGroups(
  live: FoldedGroupSource,
  groupIds: readonly string[],
): Promise<readonly PolledGroup[]> {
  const candidates = new Set(groupIds.filter(isTemporaryGroupId));
  if (candidates.size === 0) return [];
  const watch = live.watch(() => ({ groups: [...candidates] }));
  await live.updateDemand().finally(() => watch.dispose());
  return live.snapshot?.groups.filter(({ groupId, isFolded }) => isFolded && candidates.has(groupId)) ?? [];
}
