/** Describes the changes of a block that its author may not intend on a cluster that other people use. */
import { errorMessage } from '../../base/errors.ts';
import type { Localizer } from '../../base/localizer.ts';
import { findSimilarName } from '../../base/text/findSimilarName.ts';
import type { ClusterService } from '../../client/clusterService.ts';
import { hasOnlyTestCommits } from '../../client/model.ts';
import { fetchTopicLimits } from '../../client/produce/stages/topicLimits.ts';

export type SideEffect =
  | { readonly kind: 'createTopic'; readonly topic: string }
  | { readonly kind: 'useGroup'; readonly topic: string; readonly group: string };

/** Returns a warning, or undefined if the block is harmless. A failed check is also a warning. */
export async function describeSideEffect(
  service: ClusterService,
  effect: SideEffect,
  l10n: Localizer,
): Promise<string | undefined> {
  try {
    if (effect.kind === 'createTopic') return await describeTopicCreation(service, effect.topic, l10n);
    return await describeGroupUse(service, effect.group, effect.topic, l10n);
  } catch (error) {
    const name = effect.kind === 'createTopic' ? effect.topic : effect.group;
    return l10n.t('Could not check whether "{0}" already exists: {1}', name, errorMessage(error));
  }
}

async function describeTopicCreation(
  service: ClusterService,
  topic: string,
  l10n: Localizer,
): Promise<string | undefined> {
  const { partitionCount, mustBeCreated } = await fetchTopicLimits(service, topic);
  if (partitionCount !== undefined || mustBeCreated) return undefined;
  // A denied topic may exist. Publishing reports the missing permission.
  if ((await service.admin.listDeniedTopics([topic])).length > 0) return undefined;
  const text = l10n.t(
    'The topic "{0}" does not exist. Publishing creates it, if the cluster allows that.',
    topic,
  );
  const names = (await service.metadata()).topics.map(({ name }) => name);
  const similar = findSimilarName(topic, names)?.name;
  return similar === undefined ? text : `${text} ${l10n.t('Did you mean "{0}"?', similar)}`;
}

async function describeGroupUse(
  service: ClusterService,
  group: string,
  topic: string,
  l10n: Localizer,
): Promise<string | undefined> {
  const { members, partitions } = await service.describeGroup(group);
  if (members.length === 0 && hasOnlyTestCommits(partitions)) return undefined;
  const text = l10n.t(
    'The group "{0}" already has offsets or members. Its application will not receive the messages that this block reads.',
    group,
  );
  const lags = partitions.filter((partition) => partition.topic === topic).map(({ lag }) => lag);
  if (lags.length === 0 || !lags.every((lag) => lag !== undefined)) return text;
  const totalLag = lags.reduce((sum, lag) => sum + lag, 0);
  return `${text} ${l10n.t('Current lag: {0}.', totalLag)}`;
}
