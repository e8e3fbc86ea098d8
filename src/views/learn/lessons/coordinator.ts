/** Lesson 7: one broker coordinates a group, and another broker can take over. */
import type { Localizer } from '../../../base/localizer.ts';
import {
  type Lesson,
  type LessonSnapshot,
  type LessonStep,
  learnGroup,
  lessonViews,
  type StepHistory,
  type StepStatus,
} from '../lesson.ts';
import { committedOffsets, eventsSince, findLessonGroup, stableMembers } from '../snapshotQueries.ts';
import {
  checkReturn,
  findKillTime,
  findStateBeforeKill,
  killBroker,
  openCluster,
  startDownBrokers,
  statusBeforeKill,
} from './brokers.ts';

export function coordinatorLesson(l10n: Localizer): Lesson {
  return {
    id: 'coordinator',
    title: l10n.t('The group coordinator'),
    minutes: 2,
    view: lessonViews.picture,
    usesTopic: true,
    hasTraffic: 'withConsumer',
    killsBrokers: true,
    steps: [leaveGroup(l10n), killCoordinator(l10n), startAgain(l10n)],
    why: {
      question: l10n.t('Why can another broker take over a group?'),
      answer: l10n.t(
        'Committed offsets are stored in the topic __consumer_offsets, which is replicated to other brokers.',
      ),
      action: openCluster(l10n),
    },
  };
}

function leaveGroup(l10n: Localizer): LessonStep {
  return {
    task: () =>
      l10n.t('Run 3 consumers, then stop one of them. The broker with the flag is their coordinator.'),
    action: ({ now }) => {
      const isFull = (stableMembers(now)?.length ?? 0) >= 3;
      return isFull
        ? { label: l10n.t('Stop 1 consumer'), run: (tools) => tools.setPracticeConsumers(2) }
        : { label: l10n.t('Run 3 consumers'), run: (tools) => tools.setPracticeConsumers(3) };
    },
    check: (history): StepStatus => {
      const members = stableMembers(history.now);
      const leaveEvent = eventsSince(history, 'group', history.before.at).findLast(
        ({ event }) =>
          event.type === 'rebalance' && event.groupId === learnGroup && event.reason.type === 'memberLeft',
      );
      const isReadAfterLeave = leaveEvent !== undefined && history.now.reading.at >= leaveEvent.at;
      if (!isReadAfterLeave || members === undefined || members.length === 0) {
        const count = findLessonGroup(history.now)?.members.length ?? 0;
        const missing = l10n.t('Members of the group: {0}. This step ends when you stop a member.', count);
        return { kind: 'waiting', ...(leaveEvent === undefined && { missing }) };
      }
      const text = l10n.t(
        'As the coordinator, broker {0} started a rebalance. The remaining consumers took over all partitions.',
        coordinatorId(history.now),
      );
      return { kind: 'completed', text };
    },
  };
}

function killCoordinator(l10n: Localizer): LessonStep {
  return {
    task: (history) =>
      l10n.t(
        'Kill broker {0}, the group coordinator. Watch the flag move to another broker.',
        coordinatorId(findStateBeforeKill(history)),
      ),
    action: (history) => killBroker(l10n, history.now, coordinatorId(findStateBeforeKill(history))),
    check: (history): StepStatus => {
      const [previous, next] = [coordinatorId(findStateBeforeKill(history)), coordinatorId(history.now)];
      if (findKillTime(history, previous) === undefined) return statusBeforeKill(history, previous, l10n);
      if (next < 0 || next === previous) {
        return { kind: 'waiting', missing: l10n.t('The group has no new coordinator yet.') };
      }
      const state = findLessonGroup(history.now)?.state;
      if (state !== 'Stable' && state !== 'Empty') {
        return { kind: 'waiting', missing: l10n.t('The group is not stable yet.') };
      }
      if (!hasAllOffsets(history)) return { kind: 'waiting' };
      return {
        kind: 'completed',
        text: l10n.t('Broker {0} took over the group, with all its offsets.', next),
      };
    },
  };
}

function startAgain(l10n: Localizer): LessonStep {
  return {
    ...startDownBrokers(l10n, l10n.t('Watch the flag return.')),
    check: (history): StepStatus => {
      const coordinator = coordinatorId(history.now);
      const text = l10n.t(
        'Broker {0} became the coordinator again. The coordinator is the leader of a partition of __consumer_offsets, so it returns like any leader.',
        coordinator,
      );
      return checkReturn(history, coordinatorId, text, l10n);
    },
  };
}

function hasAllOffsets({ before, now }: StepHistory): boolean {
  const committed = committedOffsets(now);
  return [...committedOffsets(before)].every(
    ([partition, offset]) => (committed.get(partition) ?? -1) >= offset,
  );
}

function coordinatorId(snapshot: LessonSnapshot): number {
  return findLessonGroup(snapshot)?.coordinator ?? -1;
}
