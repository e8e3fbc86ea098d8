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
  findPeakLag,
  type LessonMember,
  secondsBetween,
  stableMembers,
  toLessonMember,
  topicPartitions,
  totalLag,
} from '../snapshotQueries.ts';

const highLag = 100;
/** The messages that arrive between two commits wait even if the group keeps up. */
const lowLag = 40;

export function sharingLesson(l10n: Localizer): Lesson {
  return {
    id: 'sharing',
    title: l10n.t('Sharing partitions'),
    minutes: 3,
    view: lessonViews.picture,
    usesTopic: true,
    hasTraffic: 'withConsumer',
    consumerRate: 20,
    steps: [fallBehind(l10n), catchUp(l10n), leaveIdle(l10n), killOne(l10n)],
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

export function showChart(l10n: Localizer): LessonAction {
  return { label: l10n.t('Show lag chart'), run: (tools) => tools.show(lessonViews.groups) };
}

function fallBehind(l10n: Localizer): LessonStep {
  const task = l10n.t(
    'Run 1 consumer. It handles 20 of the 30 messages per second. Watch the coloured part of the bars grow.',
  );
  return runConsumers(l10n, 1, task, ({ now }) => {
    const lag = totalLag(now);
    if (lag === undefined || lag < highLag)
      return {
        kind: 'waiting',
        missing: l10n.t('The lag is {0}. This step ends at {1}.', lag ?? '?', highLag),
      };
    const text = l10n.t(
      'One consumer read all {0} partitions, and fell behind. The lag reached {1}.',
      topicPartitions(now).length,
      lag,
    );
    return { kind: 'completed', text, linksToChart: true };
  });
}

function catchUp(l10n: Localizer): LessonStep {
  const task = l10n.t('Run 3 consumers. Watch each one get its own arrow, and the lag shrink.');
  return runConsumers(l10n, 3, task, (history) => {
    const lag = totalLag(history.now);
    if (lag === undefined || lag > lowLag)
      return {
        kind: 'waiting',
        missing: l10n.t('The lag is {0}. This step ends at {1}.', lag ?? '?', lowLag),
      };
    const peak = findPeakLag(history);
    const text = l10n.t(
      'Three consumers shared the partitions, and caught up. The lag fell from {0} to {1} in {2} s.',
      peak.lag,
      lag,
      secondsBetween(peak.snapshot, history.now),
    );
    return { kind: 'completed', text, linksToChart: true };
  });
}

function leaveIdle(l10n: Localizer): LessonStep {
  const task = l10n.t('Run 5 consumers. Look for the dashed boxes without an arrow.');
  return runConsumers(l10n, 5, task, ({ now }) => {
    const idle = stableMembers(now)?.filter(({ partitions }) => partitions.length === 0) ?? [];
    const text = l10n.t(
      '{0} of 5 consumers stayed idle, because the topic has {1} partitions.',
      idle.length,
      topicPartitions(now).length,
    );
    return { kind: 'completed', text };
  });
}

/** @param checkEffect runs when all partitions are assigned among `count` members */
function runConsumers(
  l10n: Localizer,
  count: number,
  task: string,
  checkEffect: LessonStep['check'],
): LessonStep {
  return {
    task: () => task,
    action: ({ now }) => (stableMembers(now)?.length === count ? undefined : setConsumers(l10n, count, now)),
    check: (history): StepStatus => {
      const { now } = history;
      const memberCount = findLessonGroup(now)?.members.length ?? 0;
      if (memberCount !== count) {
        const missing = l10n.t('Members of the group: {0}. This step needs {1}.', memberCount, count);
        return { kind: 'waiting', missing };
      }
      const assigned = stableMembers(now)?.flatMap(({ partitions }) => partitions).length;
      return assigned === topicPartitions(now).length
        ? checkEffect(history)
        : { kind: 'waiting', missing: l10n.t('The group is not stable yet.') };
    },
  };
}

function killOne(l10n: Localizer): LessonStep {
  return {
    task: ({ before }) => {
      const { name, partitions } = firstAssignedMember(before);
      return l10n.t('Kill {0}. Watch which consumer gets the arrow of P{1}.', name, partitions[0] ?? 0);
    },
    action: (history) => {
      const { name } = firstAssignedMember(history.before);
      if (findKilledOwner(history) !== undefined) return undefined;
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
  const killed = findKilledOwner(history) ?? findKilledConsumer(history);
  if (killed === undefined) {
    const hasMemberLeft =
      (findLessonGroup(now)?.members.length ?? 0) < (findLessonGroup(before)?.members.length ?? 0);
    if (!hasMemberLeft) return checkRejoin(history, l10n);
    const text = l10n.t(
      'A consumer was stopped, not killed. It left the group, so the rebalance started immediately.',
    );
    return { kind: 'offTrack', text, undo: setConsumers(l10n, 5, now) };
  }
  const [partition] = assignedTo(killed.name, before);
  if (partition === undefined) {
    const text = l10n.t(
      '{0} was idle, so nothing changes. Kill a consumer that has a partition.',
      killed.name,
    );
    return { kind: 'offTrack', text, undo: setConsumers(l10n, 5, now) };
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
  const earlier = findLessonGroup(before)?.members ?? [];
  const ids = new Set(earlier.map(({ memberId }) => memberId));
  const rejoinedMember = findLessonGroup(now)?.members.find(
    ({ memberId, clientId }) => !ids.has(memberId) && earlier.some((member) => member.clientId === clientId),
  );
  if (rejoinedMember === undefined) return { kind: 'waiting' };
  const missing = l10n.t(
    '{0} rejoined the group because it is still running. Kill it.',
    rejoinedMember.clientId,
  );
  return { kind: 'waiting', missing };
}

function setConsumers(l10n: Localizer, count: number, { shown }: LessonSnapshot): LessonAction {
  return {
    label: count === 1 ? l10n.t('Run 1 consumer') : l10n.t('Run {0} consumers', count),
    async run(tools) {
      await tools.setPracticeConsumers(count);
      // The user may have followed a link to the chart. Otherwise, the focus stays in the lesson.
      if (shown.view !== 'cluster') await tools.show(lessonViews.picture);
    },
  };
}

/** The kill of an idle consumer does not end the step. */
function findKilledOwner(history: StepHistory): ReturnType<typeof findKilledConsumer> {
  return findKilledConsumer(history, (name) => assignedTo(name, history.before).length > 0);
}

function assignedTo(name: string, snapshot: LessonSnapshot): readonly number[] {
  const members = findLessonGroup(snapshot)?.members.map(toLessonMember) ?? [];
  return members.find((member) => member.name === name)?.partitions ?? [];
}
