/** What the cluster knows of a topic that a source file names, and how it is said in one line. Pure. */

import type { FormattingLocalizer } from '../base/formattingLocalizer.ts';
import { type GroupOfTopic, groupsByTopic } from '../client/groups/groupsOfTopic.ts';
import type { ClusterReading } from '../clusters/live/clusterReading.ts';
import { joined, messagesText, partitionsText } from './labels.ts';
import { lagText } from './lagWords.ts';
import { messagesByTopic } from './topicItems.ts';

export interface TopicFacts {
  readonly partitions: number;
  /** The most there can be; undefined while no partition can say. */
  readonly messages: number | undefined;
  /** The groups that read it, in the order of their ids. */
  readonly groups: readonly GroupOfTopic[];
  /** There are groups that may not be described, which may read it, too. */
  readonly mayHaveMore: boolean;
}

/** A line has room for so many groups. */
const mostGroups = 3;

/** By name, every topic of the cluster; messages of those whose offsets were read. */
export function factsOf({ cluster, offsets, groups }: ClusterReading): ReadonlyMap<string, TopicFacts> {
  const readers = groupsByTopic(groups);
  const messages = messagesByTopic(offsets);
  const mayHaveMore = groups.some(({ failure }) => failure !== undefined);
  return new Map(
    cluster.topics.map(({ name, partitions }) => [
      name,
      {
        partitions: partitions.length,
        messages: messages.get(name),
        groups: readers.get(name) ?? [],
        mayHaveMore,
      },
    ]),
  );
}

/** `billing: lag 12 · shipping: lag 0`. */
export function readersText({ groups, mayHaveMore }: TopicFacts, l10n: FormattingLocalizer): string {
  if (groups.length === 0) {
    return mayHaveMore ? l10n.t('no known consumer group') : l10n.t('no consumer group');
  }
  const left = groups.length - mostGroups;
  return joined([
    ...groups.slice(0, mostGroups).map((one) => l10n.t('{0}: {1}', one.group.groupId, lagText(one, l10n))),
    left <= 0 ? undefined : left === 1 ? l10n.t('1 more group') : l10n.t('{0} more groups', l10n.count(left)),
  ]);
}

/** `3 partitions · up to 120 messages`. */
export function sizeText({ partitions, messages }: TopicFacts, l10n: FormattingLocalizer): string {
  return joined([
    partitionsText(partitions, l10n),
    messages === undefined ? undefined : messagesText(messages, l10n),
  ]);
}
