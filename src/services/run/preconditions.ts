/** Checks that a block can run on the selected cluster before anything is sent. */

import type { Localizer } from '../../base/localizer.ts';
import type { ClusterProfile, TopicInfo } from '../../client/model.ts';

/**
 * Returns an error message if `-- @cluster:` names a cluster other than the selected one, or several. This
 * keeps test messages out of production, and production messages out of test clusters.
 */
export function checkClusterGuard(
  cluster: string | undefined,
  profile: ClusterProfile,
  l10n: Localizer,
): string | undefined {
  if (!cluster) return undefined;
  const matches = findClusters(cluster, [profile, ...(profile.listOtherClusters?.() ?? [])]);
  if (matches.length === 1 && matches[0] === profile) return undefined;
  if (findClusters(cluster, [profile]).length > 0)
    return l10n.t(
      'This block is for cluster "{0}", but several clusters have that name. Rename one of them with Edit Cluster.',
      cluster,
    );
  return l10n.t(
    'This block is for cluster "{0}", but "{1}" is selected. Switch to "{0}" to run it.',
    cluster,
    profile.name,
  );
}

/** Returns the cluster with this ID, or else all clusters with this name. The case does not matter. */
export function findClusters<Cluster extends Pick<ClusterProfile, 'id' | 'name'>>(
  text: string,
  clusters: readonly Cluster[],
): readonly Cluster[] {
  const matches = (value: string): boolean => value.toLowerCase() === text.toLowerCase();
  const withId = clusters.find(({ id }) => matches(id));
  return withId === undefined ? clusters.filter(({ name }) => matches(name)) : [withId];
}

/**
 * Returns an error message that lists the requested partitions that do not exist in the topic. Returns
 * undefined if all of them exist, or if the topic is unknown.
 */
export function checkPartitionsExist(
  requested: number | readonly number[] | undefined,
  topic: TopicInfo | undefined,
  l10n: Localizer,
): string | undefined {
  if (requested === undefined || topic === undefined) return undefined;
  const missing = [requested].flat().filter((partition) => partition >= topic.partitions.length);
  if (missing.length === 0) return undefined;
  return l10n.t(
    'Topic "{0}" has no partition {1}. Its partition count is {2}, and partitions are numbered from 0.',
    topic.name,
    missing.join(', '),
    topic.partitions.length,
  );
}
