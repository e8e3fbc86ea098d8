/** What the cluster knows of a topic that a source file names, and how it is said in one line. Pure. */

import type { FormattingLocalizer } from '../base/formattingLocalizer.ts';
import { type GroupOfTopic, groupsByTopic } from '../client/groups/groupsOfTopic.ts';
import type { ClusterReading } from '../clusters/live/clusterReading.ts';
import { joinLabels, messagesText, partitionsText } from './labels.ts';
import { lagText } from './lagWords.ts';
import { messagesByTopic } from './topicItems.ts';

export interface TopicSummary {
  readonly partitions: number;
  /** The most there can be; undefined while no partition can say. */
  readonly messages: number | undefined;
  /** The groups that read it, in the order of their ids. */
  readonly groups: readonly GroupOfTopic[];
  /** There are groups that may not be described, which may read it, too. */
  readonly mayHaveMoreGroups: boolean;
}

/** A line has room for so many groups. */
const maxListedGroups = 3;

/** By name, every topic of the cluster; messages of those whose offsets were read. */
export function summarizeTopics({
  cluster,
  offsets,
  groups,
}: ClusterReading): ReadonlyMap<string, TopicSummary> {
  const topicGroups = groupsByTopic(groups);
  const messages = messagesByTopic(offsets);
  const mayHaveMore = groups.some(({ failure }) => failure !== undefined);
  return new Map(
    cluster.topics.map(({ name, partitions }) => [
      name,
      {
        partitions: partitions.length,
        messages: messages.get(name),
        groups: topicGroups.get(name) ?? [],
        mayHaveMore,
      },
    ]),
  );
}

/** `billing: lag 12 · shipping: lag 0`. */
export function consumerGroupsText(
  { groups, mayHaveMoreGroups }: TopicSummary,
  l10n: FormattingLocalizer,
): string {
  if (groups.length === 0) {
    return mayHaveMoreGroups ? l10n.t('no known consumer group') : l10n.t('no consumer group');
  }
  const remaining = groups.length - maxListedGroups;
  return joinLabels([
    ...groups
      .slice(0, maxListedGroups)
      .map((usage) => l10n.t('{0}: {1}', usage.group.groupId, lagText(usage, l10n))),
    remaining <= 0
      ? undefined
      : remaining === 1
        ? l10n.t('1 more group')
        : l10n.t('{0} more groups', l10n.count(remaining)),
  ]);
}

/** `3 partitions · up to 120 messages`. */
export function topicSizeText({ partitions, messages }: TopicSummary, l10n: FormattingLocalizer): string {
  return joinLabels([
    partitionsText(partitions, l10n),
    messages === undefined ? undefined : messagesText(messages, l10n),
  ]);
}
