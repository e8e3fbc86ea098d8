/**
 * Reports a classic group that joined before its topic existed, and has no partition of it although it now
 * has messages. The clients assign the partitions of a classic group, so only they can notice a new topic.
 */
import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import type { Localizer } from '../../../base/localizer.ts';
import { getClientLibrary } from '../clientFamily.ts';
import type { ClusterState, GroupState } from '../clusterState.ts';
import type { ClientActivity } from '../events.ts';
import type { Check, Problem, Rule, Subject } from '../rule.ts';

interface Evidence {
  readonly partitionCount: number;
}

const minWaitMs = 10_000;
const maxUnknownTopics = 1_000;

export const emptyAssignment: Rule<Evidence> = {
  id: 'empty-assignment',
  description: 'A consumer joined before its topic existed, and has received no partition of it.',
  severity: 'error',
  needsActivity: true,
  createCheck: () => new EmptyAssignmentCheck(),
  explain: ({ subject }, l10n) => ({
    label: l10n.t('joined before its topic existed'),
    message: l10n.t(
      'Group {0} joined before topic {1} existed. The topic now has messages, but no member has a partition of it. Apache Kafka often hides this race, because it delays the first rebalance by 3 s (group.initial.rebalance.delay.ms, which is 0 by default in Eddy).',
      subject.groupId ?? '',
      subject.topic ?? '',
    ),
    fix: describeFix(subject, l10n),
  }),
};

class EmptyAssignmentCheck implements Check<Evidence> {
  /** The topics that were reported as missing, by topic and client ID. */
  readonly #unknownTopics = new BoundedMap<string, true>(maxUnknownTopics);
  /** The time since which messages have had no owner, by topic and group ID. */
  #unassignedSince = new Map<string, number>();

  observe(activity: ClientActivity): void {
    if (activity.type !== 'rejected' || activity.api !== 'Metadata') return;
    const { error, topic, client } = activity;
    if (error === 'UNKNOWN_TOPIC_OR_PARTITION' || error === 'LEADER_NOT_AVAILABLE')
      this.#unknownTopics.set(`${topic} ${client.clientId}`, true);
  }

  evaluate(state: ClusterState): readonly Problem<Evidence>[] {
    const unassignedSince = new Map<string, number>();
    const problems: Problem<Evidence>[] = [];
    for (const group of this.#unknownTopics.size === 0 ? [] : state.groups) {
      const { groupId, members } = group;
      for (const topic of listUnassignedTopics(group)) {
        const member = members.find(({ clientId }) => this.#unknownTopics.has(`${topic} ${clientId}`));
        const partitionCount = state.topics.find(({ name }) => name === topic)?.partitionCount ?? 0;
        if (member === undefined || !hasMessages(state, topic, partitionCount)) continue;
        const key = `${topic} ${groupId}`;
        const since = this.#unassignedSince.get(key) ?? state.now;
        unassignedSince.set(key, since);
        if (state.now - since < minWaitMs) continue;
        const { clientId, family } = member;
        const subject = { role: 'consumer', groupId, topic, clientId, family } as const;
        problems.push({ key, subject, evidence: { partitionCount } });
      }
    }
    this.#unassignedSince = unassignedSince;
    return problems;
  }
}

/** A topic to which only some members subscribe belongs to `mixed-subscriptions`. */
function listUnassignedTopics({ kind, state, members }: GroupState): readonly string[] {
  if (kind !== 'classic' || state !== 'Stable') return [];
  const assigned = new Set(members.flatMap(({ assignment }) => assignment.map(({ topic }) => topic)));
  return (members[0]?.subscription ?? []).filter(
    (topic) => !assigned.has(topic) && members.every(({ subscription }) => subscription.includes(topic)),
  );
}

function hasMessages(state: ClusterState, topic: string, partitionCount: number): boolean {
  for (let partition = 0; partition < partitionCount; partition++) {
    const range = state.getRange({ topic, partition });
    if (range !== undefined && range.lastStable > range.start) return true;
  }
  return false;
}

function describeFix(subject: Subject, l10n: Localizer): string {
  const general = l10n.t('Restart the consumer, and create the topic before it starts.');
  switch (getClientLibrary(subject)) {
    case 'kafka-go':
      return `${general} ${l10n.t('WatchPartitionChanges: true finds a topic that is created later, but not one that the reader creates automatically.')}`;
    case 'librdkafka':
      return `${general} ${l10n.t('Or lower {0}, so that it finds a new topic sooner.', 'topic.metadata.refresh.interval.ms')}`;
    case 'python':
      return `${general} ${l10n.t('Or lower {0}, so that it finds a new topic sooner.', 'metadata_max_age_ms')}`;
    default:
      return general;
  }
}
