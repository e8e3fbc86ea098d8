/** What must hold between a block and the cluster before it runs, said before anything is sent. Pure. */

import type { Localizer } from '../base/localizer.ts';
import type { ClusterProfile, TopicInfo } from '../client/model.ts';

/**
 * A block with `-- @cluster: x` runs on x only: a record for production must not land elsewhere, or the
 * reverse.
 */
export function checkClusterGuard(
  cluster: string | undefined,
  profile: ClusterProfile,
  l10n: Localizer,
): string | undefined {
  const required = cluster?.toLowerCase();
  const matches =
    required === undefined ||
    required === '' ||
    required === profile.id.toLowerCase() ||
    required === profile.name.toLowerCase();
  return matches
    ? undefined
    : l10n.t(
        'This block is for cluster "{0}", but "{1}" is selected. Switch to "{0}" to run it.',
        cluster ?? '',
        profile.name,
      );
}

/** Names those that the topic does not have; a topic nobody has seen yet may have them. */
export function checkPartitionsExist(
  requested: number | readonly number[] | undefined,
  topic: TopicInfo | undefined,
  l10n: Localizer,
): string | undefined {
  if (requested === undefined || topic === undefined) return undefined;
  const missing = [requested].flat().filter((partition) => partition >= topic.partitions.length);
  if (missing.length === 0) return undefined;
  return l10n.t(
    'Topic "{0}" has no partition {1}. It has {2} partitions, numbered from 0.',
    topic.name,
    missing.join(', '),
    topic.partitions.length,
  );
}
