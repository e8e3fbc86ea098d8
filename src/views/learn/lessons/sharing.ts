/** Lesson 4: the members of a group share the partitions, and each partition has one consumer. */

import type { Localizer } from '../../../base/localizer.ts';
import { defaultSessionTimeoutMs } from '../../../client/consume/groupReader.ts';
import {
  type Lesson,
  type LessonAction,
  type LessonSnapshot,
  type LessonStep,
  lessonViews,
  type StepHistory,
  type StepStatus,
} from '../lesson.ts';
import {
  findKilledConsumer,
  findLessonGroup,
  type LessonMember,
  stableMembers,
  toLessonMember,
  topicPartitions,
} from '../snapshotQueries.ts';

export function sharingLesson(l10n: Localizer): Lesson {
  return {
    id: 'sharing',
    title: l10n.t('Sharing partitions'),
    minutes: 3,
    view: lessonViews.groups,
    usesTopic: true,
    hasTraffic: true,
    steps: [
      runConsumers(l10n, 1, ([member]) =>
        l10n.t('{0} reads all {1} partitions.', member?.name ?? '', member?.partitions.length ?? 0),
      ),
      runConsumers(l10n, 3, () => l10n.t('Each consumer reads one partition.')),
      runConsumers(l10n, 5, (members) => {
        const idle = members.filter((member) => member.partitions.length === 0);
        return l10n.t('Idle, because no partition is left: {0}.', idle.map(({ name }) => name).join(', '));
      }),
      killOne(l10n),
    ],
    why: {
      question: l10n.t('Why does only one consumer of a group read a partition?'),
      answer: l10n.t('Messages in a partition are ordered. Two consumers could process them out of order.'),
      action: {
        label: l10n.t('Show messages'),
        run: (tools) => tools.show(lessonViews.messages),
      },
    },
  };
}

function runConsumers(
  l10n: Localizer,
  count: number,
  describeResult: (members: readonly LessonMember[]) => string,
): LessonStep {
  return {
    task: () => (count === 1 ? l10n.t('Run 1 consumer.') : l10n.t('Run {0} consumers.', count)),
    action: () => ({
      label: count === 1 ? l10n.t('Run 1 consumer') : l10n.t('Run {0} consumers', count),
      run: (tools) => tools.setPracticeConsumers(count),
    }),
    check: ({ now }): StepStatus => {
      const members = stableMembers(now);
      if (members === undefined) {
        return { kind: 'waiting', missing: l10n.t('The group is not stable yet.') };
      }
      const assigned = members.flatMap(({ partitions }) => partitions).length;
      return members.length === count && assigned === topicPartitions(now).length
        ? { kind: 'completed', text: describeResult(members) }
        : { kind: 'waiting', missing: l10n.t('Members of the group: {0} of {1}.', members.length, count) };
    },
  };
}

function killOne(l10n: Localizer): LessonStep {
  return {
    task: ({ before }) => {
      const { name, partitions } = firstAssignedMember(before);
      return l10n.t('Kill {0}. Which consumer gets partition {1}?', name, partitions[0] ?? 0);
    },
    action: (history) => {
      const { name } = firstAssignedMember(history.before);
      if (findKilledConsumer(history) !== undefined) return undefined;
      return { label: l10n.t('Kill {0}', name), run: (tools) => tools.killConsumer(name) };
    },
    check: (history) => checkHandOver(history, l10n),
  };
}

/** Returns the first member, in order of name, to which a partition is assigned. */
function firstAssignedMember(snapshot: LessonSnapshot): LessonMember {
  const members = findLessonGroup(snapshot)?.members.map(toLessonMember) ?? [];
  const busy = members.filter(({ partitions }) => partitions.length > 0);
  const [first] = busy.toSorted((a, b) => (a.name < b.name ? -1 : 1));
  return first ?? { name: 'practice-1', partitions: [0] };
}

function checkHandOver(history: StepHistory, l10n: Localizer): StepStatus {
  const { before, now } = history;
  const killed = findKilledConsumer(history);
  if (killed === undefined) {
    const hasMemberLeft =
      (findLessonGroup(now)?.members.length ?? 0) < (findLessonGroup(before)?.members.length ?? 0);
    if (!hasMemberLeft) return checkRejoin(history, l10n);
    const text = l10n.t(
      'A consumer was stopped, not killed. It left the group, so the rebalance started immediately.',
    );
    return { kind: 'offTrack', text, undo: runFive(l10n) };
  }
  const [partition] = assignedTo(killed.name, before);
  if (partition === undefined) {
    const text = l10n.t(
      '{0} was idle, so nothing changes. Kill a consumer that has a partition.',
      killed.name,
    );
    return { kind: 'offTrack', text, undo: runFive(l10n) };
  }
  const seconds = Math.round((now.at - killed.at) / 1_000);
  const newOwner = stableMembers(now)?.find(
    ({ name, partitions }) => name !== killed.name && partitions.includes(partition),
  );
  if (newOwner !== undefined) {
    const text = l10n.t(
      '{0} got partition {1} after {2} s. The group assigned all partitions again.',
      newOwner.name,
      partition,
      seconds,
    );
    return { kind: 'completed', text };
  }
  const text = l10n.t('{0} sends no heartbeats.', killed.name);
  const totalSeconds = defaultSessionTimeoutMs / 1_000;
  return { kind: 'waiting', meter: { text, elapsedSeconds: Math.min(seconds, totalSeconds), totalSeconds } };
}

/** Detects a member that was removed from the group and has rejoined because it is still running. */
function checkRejoin({ before, now }: StepHistory, l10n: Localizer): StepStatus {
  const ids = new Set(findLessonGroup(before)?.members.map(({ memberId }) => memberId));
  const rejoinedMember = findLessonGroup(now)?.members.find(({ memberId }) => !ids.has(memberId));
  if (rejoinedMember === undefined) return { kind: 'waiting' };
  const missing = l10n.t(
    '{0} rejoined the group because it is still running. Kill it.',
    rejoinedMember.clientId,
  );
  return { kind: 'waiting', missing };
}

function runFive(l10n: Localizer): LessonAction {
  return { label: l10n.t('Run {0} consumers', 5), run: (tools) => tools.setPracticeConsumers(5) };
}

function assignedTo(name: string, snapshot: LessonSnapshot): readonly number[] {
  const members = findLessonGroup(snapshot)?.members.map(toLessonMember) ?? [];
  return members.find((member) => member.name === name)?.partitions ?? [];
}
