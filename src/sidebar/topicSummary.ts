/** Summarizes a topic's size and consumer groups in one line, for topics that appear in source files. */

import type { FormattingLocalizer } from '../base/formattingLocalizer.ts';
import { type GroupOfTopic, groupsByTopic } from '../client/groups/groupsOfTopic.ts';
import type { ClusterSnapshot } from '../clusters/live/clusterSnapshot.ts';
import { joinLabels, messagesText, partitionsText } from './labels.ts';
import { lagText } from './lagLabels.ts';
import { messagesByTopic } from './topicItems.ts';

export interface TopicSummary {
  readonly partitions: number;
  /** An upper bound for the number of messages. Undefined if no partition's offsets are known. */
  readonly messages: number | undefined;
  /** The groups that consume the topic, sorted by ID. */
  readonly groups: readonly GroupOfTopic[];
  /** True if some groups could not be described. They may consume the topic too. */
  readonly mayHaveMoreGroups: boolean;
}

/** The number of groups that fit on one line. */
const maxListedGroups = 3;

/** Returns a summary of every topic, by name. Only topics whose offsets were read have a message count. */
export function summarizeTopics({
  cluster,
  offsets,
  groups,
}: ClusterSnapshot): ReadonlyMap<string, TopicSummary> {
  const topicGroups = groupsByTopic(groups);
  const messages = messagesByTopic(offsets);
  const mayHaveMoreGroups = groups.some(({ failure }) => failure !== undefined);
  return new Map(
    cluster.topics.map(({ name, partitions }) => [
      name,
      {
        partitions: partitions.length,
        messages: messages.get(name),
        groups: topicGroups.get(name) ?? [],
        mayHaveMoreGroups,
      },
    ]),
  );
}

/** Returns, for example, `billing: lag 12 · shipping: lag 0`. */
export function consumerGroupsText(
  { groups, mayHaveMoreGroups }: TopicSummary,
  l10n: FormattingLocalizer,
): string {
  if (groups.length === 0) {
    return mayHaveMoreGroups ? l10n.t('no known consumer group') : l10n.t('no consumer group');
  }
  const omittedCount = groups.length - maxListedGroups;
  return joinLabels([
    ...groups
      .slice(0, maxListedGroups)
      .map((topicGroup) => l10n.t('{0}: {1}', topicGroup.group.groupId, lagText(topicGroup, l10n))),
    omittedCount <= 0
      ? undefined
      : omittedCount === 1
        ? l10n.t('1 more group')
        : l10n.t('{0} more groups', l10n.count(omittedCount)),
  ]);
}

/** Returns, for example, `3 partitions · up to 120 messages`. */
export function topicSizeText({ partitions, messages }: TopicSummary, l10n: FormattingLocalizer): string {
  return joinLabels([
    partitionsText(partitions, l10n),
    messages === undefined ? undefined : messagesText(messages, l10n),
  ]);
}
