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
import {
  committedOffsets,
  eventsSince,
  findLessonGroup,
  nodeActions,
  stableMembers,
} from '../snapshotQueries.ts';
import { downBrokers, killBroker, openCluster, startDownBrokers, statusBeforeKill } from './brokers.ts';

export function coordinatorLesson(l10n: Localizer): Lesson {
  return {
    id: 'coordinator',
    title: l10n.t('The group coordinator'),
    minutes: 2,
    view: lessonViews.cluster,
    usesTopic: true,
    hasTraffic: true,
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
    task: () => l10n.t('Run 3 consumers, then stop one of them.'),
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
      if (leaveEvent === undefined || members === undefined || members.length === 0) {
        const missing = l10n.t('Members of the group: {0}. No member has left yet.', members?.length ?? 0);
        return { kind: 'waiting', ...(leaveEvent === undefined && { missing }) };
      }
      const text = l10n.t(
        'Broker {0}, the group coordinator, started a rebalance. The remaining consumers now read all partitions.',
        coordinatorId(history.now),
      );
      return { kind: 'completed', text };
    },
  };
}

function killCoordinator(l10n: Localizer): LessonStep {
  return {
    task: ({ before }) => l10n.t('Kill broker {0}, the group coordinator.', coordinatorId(before)),
    action: ({ before, now }) => killBroker(l10n, now, coordinatorId(before)),
    check: (history): StepStatus => {
      const [previous, next] = [coordinatorId(history.before), coordinatorId(history.now)];
      if (nodeActions(history, 'killNode').some(({ nodeId }) => nodeId === previous)) {
        return next >= 0 &&
          next !== previous &&
          stableMembers(history.now) !== undefined &&
          hasAllOffsets(history)
          ? { kind: 'completed', text: l10n.t('Broker {0} took over the group, with all its offsets.', next) }
          : { kind: 'waiting', missing: l10n.t('The group has no new coordinator yet.') };
      }
      return statusBeforeKill(history, previous, l10n);
    },
  };
}

function startAgain(l10n: Localizer): LessonStep {
  return {
    ...startDownBrokers(l10n),
    check: ({ now }): StepStatus =>
      downBrokers(now).length === 0
        ? {
            kind: 'completed',
            text: l10n.t(
              'All brokers are running. Broker {0} remains the group coordinator.',
              coordinatorId(now),
            ),
          }
        : { kind: 'waiting', missing: l10n.t('Brokers that are down: {0}.', downBrokers(now).join(', ')) },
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
