/**
 * Reports a group whose members subscribe to different topics, if partitions go unread as a result. Different
 * subscriptions alone are valid: the assignors of Java and librdkafka respect them, but that of KafkaJS does
 * not.
 */

import type { TopicPartition } from '../../../base/kafka/topicPartition.ts';
import { type ClusterState, formatPartition, type GroupState } from '../clusterState.ts';
import { getSettingName } from '../libraryTerms.ts';
import type { Check, Problem, Rule } from '../rule.ts';

interface Evidence {
  /** The distinct subscriptions, each with one of its clients. */
  readonly subscriptions: readonly { readonly clientId: string; readonly topics: readonly string[] }[];
  /** The first of the partitions that no subscriber owns. */
  readonly unreadPartitions: readonly string[];
  readonly unreadCount: number;
}

/** A rolling deployment also has different subscriptions, but its members keep changing. */
const minDurationMs = 20_000;
const maxListedItems = 5;

export const mixedSubscriptions: Rule<Evidence> = {
  id: 'mixed-subscriptions',
  description: 'Members of one group subscribe to different topics, and partitions go unread.',
  severity: 'error',
  needsActivity: false,
  createCheck,
  explain: ({ subject, evidence }, l10n) => ({
    label: l10n.t('members subscribe to different topics'),
    message: l10n.t(
      'The members of group {0} subscribe to different topics: {1}. No member reads {2}.',
      subject.groupId ?? '',
      evidence.subscriptions.map(({ clientId, topics }) => `${topics.join(', ')} (${clientId})`).join('; '),
      `${evidence.unreadPartitions.join(', ')}${evidence.unreadCount > maxListedItems ? ', …' : ''}`,
    ),
    fix: l10n.t(
      'Give each service its own {0}, or subscribe to the same topics in all consumers.',
      getSettingName('groupId', subject),
    ),
  }),
};

function createCheck(): Check<Evidence> {
  /** The time since which each affected group has had its current members. */
  let startTimes = new Map<string, number>();
  return {
    evaluate(state) {
      const previous = startTimes;
      startTimes = new Map();
      return state.groups.flatMap((group) => {
        const problem = findProblem(state, group);
        if (problem === undefined) return [];
        const key = [group.groupId, ...group.members.map(({ memberId }) => memberId).sort()].join(' ');
        const since = previous.get(key) ?? state.now;
        startTimes.set(key, since);
        return state.now - since >= minDurationMs ? problem : [];
      });
    },
  };
}

function findProblem(state: ClusterState, group: GroupState): Problem<Evidence> | undefined {
  const { groupId, kind, members } = group;
  // In the other kinds of groups, the broker assigns the partitions.
  if (kind !== 'classic' || group.state !== 'Stable') return undefined;
  const distinct = new Map(members.map((member) => [member.subscription.toSorted().join(' '), member]));
  if (distinct.size < 2) return undefined;
  const unread = listUnreadPartitions(state, group);
  const topic = unread[0]?.topic;
  if (topic === undefined) return undefined;
  const { clientId, family } = members.find(({ subscription }) => subscription.includes(topic)) ?? {};
  return {
    key: groupId,
    subject: { role: 'consumer', groupId, topic, clientId, family },
    evidence: {
      subscriptions: [...distinct.values()]
        .slice(0, maxListedItems)
        .map(({ clientId, subscription }) => ({ clientId, topics: subscription.slice(0, maxListedItems) })),
      unreadPartitions: unread.slice(0, maxListedItems).map(formatPartition),
      unreadCount: unread.length,
    },
  };
}

/** A client learns about new partitions only after minutes, so only partitions with messages count. */
function listUnreadPartitions(state: ClusterState, { members }: GroupState): readonly TopicPartition[] {
  const subscribed = new Set(members.flatMap(({ subscription }) => subscription));
  const owned = new Set(
    members.flatMap(({ subscription, assignment }) =>
      assignment.filter(({ topic }) => subscription.includes(topic)).map(formatPartition),
    ),
  );
  return state.topics
    .filter(({ name }) => subscribed.has(name))
    .flatMap(({ name, partitionCount }) =>
      Array.from({ length: partitionCount }, (_, partition) => ({ topic: name, partition })),
    )
    .filter((partition) => !owned.has(formatPartition(partition)))
    .filter((partition) => (state.getRange(partition)?.end ?? 0) > 0);
}
