/**
 * Reports a new group that has started at the end of a topic with messages, and has received nothing since. A
 * broker cannot see whether that is intended. A generated group ID or a topic with new messages suggests it.
 * Also reports the skips that `SkipTracker` finds in a topic that the group already read.
 */
import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import type { Localizer } from '../../../base/localizer.ts';
import { type ClusterState, formatPartition, type GroupState, type MemberState } from '../clusterState.ts';
import type { Consumers } from '../consumers/stalls.ts';
import type { ClientActivity } from '../events.ts';
import { isSkipIntended } from '../isSkipIntended.ts';
import { findLibraryTerm } from '../libraryTerms.ts';
import { countSkipped, type GroupProgress, listSkipping } from '../progress/groupProgress.ts';
import type { Check, Explanation, Problem, Rule, Subject } from '../rule.ts';

interface Evidence {
  /** For a new group, an upper bound, because compaction and transactions leave gaps in the offsets. */
  readonly skippedCount: number;
  /** The added partitions that contain the skipped messages. Undefined for a new group. */
  readonly addedPartitions?: readonly number[];
  /** The partitions with skipped messages in which the commit was below the log start offset. */
  readonly outOfRangePartitions?: readonly number[];
  /** The first skipped offset of each partition in which the group has restarted without a commit. */
  readonly restartedPartitions?: readonly { readonly partition: number; readonly offset: number }[];
}

/** The start of a consumer in a partition for which its group had no committed offset. */
interface Start {
  readonly groupId: string;
  readonly at: number;
  /** The lowest fetched offset. A fetch names no group, and several groups can use one client ID. */
  offset: number;
  /** 0 if the skipped offsets contain no message, such as after an aborted transaction. Otherwise 1. */
  firstMessageCount?: number | undefined;
}

/** The finding waits this long, because a consumer can still seek back. */
const minWaitMs = 10_000;
const maxStarts = 10_000;
const maxGroupsPerClientId = 10;

export const skippedMessages: Rule<Evidence> = {
  id: 'skipped-messages',
  description: 'A group starts at the end of a topic or an added partition, and skips its messages.',
  severity: 'warning',
  needsActivity: true,
  createCheck: () => new SkippedMessagesCheck(),
  explain(problem, l10n) {
    if (problem.evidence.outOfRangePartitions !== undefined) return explainRemoval(problem, l10n);
    if (problem.evidence.addedPartitions !== undefined) return explainAddedPartitions(problem, l10n);
    if (problem.evidence.restartedPartitions !== undefined) return explainRestart(problem, l10n);
    return explainNewGroup(problem, l10n);
  },
};

class SkippedMessagesCheck implements Check<Evidence> {
  /** By partition and client ID. */
  readonly #starts = new BoundedMap<string, readonly Start[]>(maxStarts);

  observe(activity: ClientActivity): void {
    if (activity.type === 'offsetRead' && activity.offset === undefined) {
      const { groupId, at, client } = activity;
      if (isSkipIntended(groupId, activity.topic)) return;
      const key = `${formatPartition(activity)} ${client.clientId}`;
      const others = (this.#starts.get(key) ?? []).filter((start) => start.groupId !== groupId);
      const start = { groupId, at, offset: Number.POSITIVE_INFINITY };
      this.#starts.set(key, [...others, start].slice(-maxGroupsPerClientId));
    } else if (activity.type === 'fetched' && this.#starts.size > 0) {
      for (const start of this.#starts.get(`${formatPartition(activity)} ${activity.client.clientId}`) ?? [])
        start.offset = Math.min(start.offset, activity.offset);
    }
  }

  evaluate(state: ClusterState, consumers: Consumers): readonly Problem<Evidence>[] {
    const tracked = consumers.groups.flatMap((group) => findTrackedSkips(state, group));
    if (this.#starts.size === 0) return tracked;
    const keys = new Set(tracked.map(({ key }) => key));
    return [...tracked, ...this.#findNewGroupSkips(state, consumers).filter(({ key }) => !keys.has(key))];
  }

  #findNewGroupSkips(state: ClusterState, consumers: Consumers): readonly Problem<Evidence>[] {
    return state.groups.flatMap((group) => {
      const { groupId, members } = group;
      const topics = new Set(members.flatMap(({ assignment }) => assignment.map(({ topic }) => topic)));
      return [...topics].flatMap((topic) => {
        const skippedCount = this.#countSkipped(state, consumers, group, topic);
        if (skippedCount === 0) return [];
        return toProblem(groupId, findOwner(members, topic), topic, { skippedCount });
      });
    });
  }

  /** Returns 0 unless the group is still waiting at its start offset in every partition of the topic. */
  #countSkipped(
    state: ClusterState,
    { readers }: Consumers,
    { groupId, members, offsets }: GroupState,
    topic: string,
  ): number {
    let count = 0;
    for (const { clientId, assignment } of members) {
      for (const partition of assignment.filter((item) => item.topic === topic)) {
        const name = formatPartition(partition);
        const start = this.#starts.get(`${name} ${clientId}`)?.find((item) => item.groupId === groupId);
        const range = state.getRange(partition);
        if (start === undefined || range === undefined || state.now - start.at < minWaitMs) return 0;
        const committed = offsets.find((item) => formatPartition(item) === name)?.offset ?? start.offset;
        if (start.offset !== range.end || committed < start.offset) return 0;
        // Quix Streams and Faust request their offsets again after they have read, before their first commit.
        const hasRead = readers
          .list(partition, clientId, groupId)
          .some(({ connection, firstOffset }) => !connection.isClosed && firstOffset < range.end);
        if (hasRead) return 0;
        start.firstMessageCount ??= state.readMessages(partition, range.start, 1)?.length;
        if (start.firstMessageCount === 1) count += range.end - range.start;
      }
    }
    return count;
  }
}

function findTrackedSkips(
  state: ClusterState,
  { groupId, partitions }: GroupProgress,
): readonly Problem<Evidence>[] {
  const affected = partitions.filter(({ skipped }) => skipped && state.now - skipped.at >= minWaitMs);
  if (affected.length === 0) return [];
  const { members = [] } = state.groups.find((group) => group.groupId === groupId) ?? {};
  return [...new Set(affected.map(({ topic }) => topic))].flatMap((topic) => {
    const inTopic = partitions.filter((item) => item.topic === topic && item.skipped !== undefined);
    const client =
      findOwner(members, topic) ?? inTopic.find(({ skipped }) => skipped?.client)?.skipped?.client;
    const outOfRange = listSkipping(inTopic, { isAfterRemoval: true });
    // A group that resumes from a commit is not temporary, even if its ID looks generated.
    if (outOfRange.length > 0) {
      const evidence = { skippedCount: countSkipped(outOfRange), outOfRangePartitions: listIds(outOfRange) };
      return toProblem(groupId, client, topic, evidence);
    }
    if (isSkipIntended(groupId, topic)) return [];
    const added = listSkipping(inTopic, {});
    if (added.length > 0)
      return toProblem(groupId, client, topic, {
        skippedCount: countSkipped(added),
        addedPartitions: listIds(added),
      });
    const restartedPartitions = inTopic
      .map(({ partition, skipped }) => ({ partition, offset: skipped?.firstOffset ?? 0 }))
      .sort((a, b) => a.partition - b.partition);
    return toProblem(groupId, client, topic, { skippedCount: countSkipped(inTopic), restartedPartitions });
  });
}

function listIds(partitions: GroupProgress['partitions']): readonly number[] {
  return partitions.map(({ partition }) => partition).sort((a, b) => a - b);
}

function findOwner(members: GroupState['members'], topic: string): MemberState | undefined {
  return members.find(({ assignment }) => assignment.some((item) => item.topic === topic));
}

function toProblem(
  groupId: string,
  client: Pick<MemberState, 'clientId' | 'family'> | undefined,
  topic: string,
  evidence: Evidence,
): Problem<Evidence> {
  const { clientId, family } = client ?? {};
  const subject = { role: 'consumer', groupId, topic, clientId, family } as const;
  return { key: `${groupId} ${topic}`, subject, evidence };
}

function explainNewGroup({ subject, evidence }: Problem<Evidence>, l10n: Localizer): Explanation {
  return {
    label: l10n.t('skipped existing messages'),
    message: l10n.t(
      'Group {0} had no committed offsets and started at the end of {1}. It has received no message. Skipped messages: up to {2}.',
      subject.groupId ?? '',
      subject.topic ?? '',
      evidence.skippedCount,
    ),
    fix: `${describeSetting(subject, l10n)} ${l10n.t('If the group has committed offsets by now, also reset them or use a new group ID.')}`,
  };
}

function explainAddedPartitions({ subject, evidence }: Problem<Evidence>, l10n: Localizer): Explanation {
  const { skippedCount, addedPartitions = [] } = evidence;
  return {
    label: l10n.t('skipped messages'),
    message: l10n.t(
      'Partitions were added to {1}, and group {0} started at their end, because it had no committed offsets there. Skipped messages: {2}.',
      subject.groupId ?? '',
      subject.topic ?? '',
      skippedCount,
    ),
    fix: describeRecovery(subject, addedPartitions, l10n),
  };
}

function explainRemoval({ subject, evidence }: Problem<Evidence>, l10n: Localizer): Explanation {
  const { skippedCount, outOfRangePartitions = [] } = evidence;
  return {
    label: l10n.t('skipped messages'),
    message: l10n.t(
      'A purge or the retention removed the messages of {1} at the committed offset of group {0}, and the group continued at the end. Later messages that it skipped: {2}.',
      subject.groupId ?? '',
      subject.topic ?? '',
      skippedCount,
    ),
    fix: describeRecovery(subject, outOfRangePartitions, l10n),
  };
}

function explainRestart({ subject, evidence }: Problem<Evidence>, l10n: Localizer): Explanation {
  const { skippedCount, restartedPartitions = [] } = evidence;
  const { groupId = '', topic = '' } = subject;
  const offsets = restartedPartitions.map(
    ({ partition, offset }) => `${formatPartition({ topic, partition })}@${offset}`,
  );
  const reset = l10n.t(
    'To receive the skipped messages, reset the group to these offsets: {0}.',
    offsets.join(', '),
  );
  const exception = l10n.t(
    'If the consumer seeks to the end on purpose, commit that offset or turn this rule off.',
  );
  return {
    label: l10n.t('skipped messages'),
    message: l10n.t(
      'After a restart or a rebalance, group {0} started at the end of the partitions of {1} in which it had never committed. Skipped messages: {2}.',
      groupId,
      topic,
      skippedCount,
    ),
    fix: `${describeSetting(subject, l10n)} ${reset} ${exception}`,
  };
}

function describeRecovery(subject: Subject, partitions: readonly number[], l10n: Localizer): string {
  const reset = l10n.t(
    'To receive the skipped messages, reset the group to the earliest offset in these partitions: {0}.',
    partitions.join(', '),
  );
  return `${describeSetting(subject, l10n)} ${reset}`;
}

function describeSetting(subject: Subject, l10n: Localizer): string {
  const setting = findLibraryTerm('earliest', subject);
  if (setting !== undefined) return l10n.t('Start at the oldest offset with {0}.', setting);
  switch (subject.family) {
    case 'java':
      return l10n.t(
        'Set auto.offset.reset to earliest (in Spring: spring.kafka.consumer.auto-offset-reset).',
      );
    case 'kafkajs':
      return l10n.t('Subscribe with fromBeginning: true.');
    default:
      return l10n.t('Set auto.offset.reset to earliest.');
  }
}
