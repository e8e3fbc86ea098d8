/** What must hold between a block and the cluster before it runs, said before anything is sent. Pure. */

import type { Localizer } from '../base/localizer.ts';
import type { ClusterProfile, TopicInfo } from '../client/model.ts';

/**
 * A block with `-- @cluster: x` runs on x only: a record for production must not land elsewhere, or the
 * reverse.
 */
export function insistsOnAnother(
  cluster: string | undefined,
  profile: ClusterProfile,
  l10n: Localizer,
): string | undefined {
  const wanted = cluster?.toLowerCase();
  const agrees =
    wanted === undefined ||
    wanted === '' ||
    wanted === profile.id.toLowerCase() ||
    wanted === profile.name.toLowerCase();
  return agrees
    ? undefined
    : l10n.t(
        'This block is for cluster "{0}", but "{1}" is selected. Switch to "{0}" to run it.',
        cluster ?? '',
        profile.name,
      );
}

/** Names those that the topic does not have; a topic nobody has seen yet may have them. */
export function missingPartitions(
  wanted: number | readonly number[] | undefined,
  topic: TopicInfo | undefined,
  l10n: Localizer,
): string | undefined {
  if (wanted === undefined || topic === undefined) return undefined;
  const missing = [wanted].flat().filter((partition) => partition >= topic.partitions.length);
  if (missing.length === 0) return undefined;
  return l10n.t(
    'Topic "{0}" has no partition {1}. It has {2} partitions, numbered from 0.',
    topic.name,
    missing.join(', '),
    topic.partitions.length,
  );
}
