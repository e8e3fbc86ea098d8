/** Lesson 3: lag grows while messages arrive faster than they are read. */

import { sum } from '../../../base/collections/sum.ts';
import type { Localizer } from '../../../base/localizer.ts';
import {
  type Lesson,
  type LessonAction,
  type LessonSnapshot,
  type LessonStep,
  learnGroup,
  lessonViews,
  type StepStatus,
} from '../lesson.ts';
import {
  committedOffsets,
  findLessonGroup,
  findPeakLag,
  findSteadyStart,
  newMessageCounts,
  secondsBetween,
  stableMembers,
  totalLag,
} from '../snapshotQueries.ts';

const slowRate = 10;
const fastRate = 50;
/** The period over which rates are measured. */
const rateWindowMs = 4_000;
const minMessagesPerSecond = 20;
const highLag = 50;
const lowLag = 30;

export function lagLesson(l10n: Localizer): Lesson {
  return {
    id: 'lag',
    title: l10n.t('Lag'),
    minutes: 3,
    view: lessonViews.groups,
    usesTopic: true,
    consumerRate: slowRate,
    steps: [traffic(l10n), slowConsumer(l10n), fastConsumer(l10n)],
    why: {
      question: l10n.t('Why does lag matter?'),
      answer: l10n.t(
        'It shows how far your application is behind. The Groups view also shows it in seconds.',
      ),
      action: openGroups(l10n),
    },
  };
}

export function startTraffic(l10n: Localizer): LessonAction {
  return { label: l10n.t('Start traffic'), run: (tools) => tools.startTraffic() };
}

function traffic(l10n: Localizer): LessonStep {
  return {
    task: () => l10n.t('Publish 30 messages per second.'),
    action: () => startTraffic(l10n),
    check: (history): StepStatus => {
      const earlier = findSteadyStart(
        history,
        rateWindowMs,
        (now) => newMessageCounts({ ...history, now }).length > 0,
      );
      if (earlier === undefined && newMessageCounts(history).length > 0) return { kind: 'waiting' };
      const arrived = sum(
        newMessageCounts({ ...history, before: earlier ?? history.now }).map(({ count }) => count),
      );
      const seconds = secondsBetween(earlier ?? history.now, history.now);
      const perSecond = arrived / seconds;
      return perSecond < minMessagesPerSecond
        ? {
            kind: 'waiting',
            missing: l10n.t('Messages arriving per second: {0}.', Math.round(perSecond)),
          }
        : { kind: 'completed', text: l10n.t('{0} messages arrived in {1} s.', arrived, seconds) };
    },
  };
}

function slowConsumer(l10n: Localizer): LessonStep {
  return {
    task: () => l10n.t('Read them with one slow consumer.'),
    action: () => ({
      label: l10n.t('Start a slow consumer'),
      run: (tools) => tools.setPracticeConsumers(1),
    }),
    check: (history): StepStatus => {
      const members = findLessonGroup(history.now)?.members.length ?? 0;
      if (members !== 1) {
        const missing = l10n.t('Members of the group {0}: {1}. One is needed.', learnGroup, members);
        return { kind: 'waiting', missing };
      }
      // Before the consumer's first fetch, the lag may be incomplete.
      const earlier = findSteadyStart(history, rateWindowMs, isConsuming);
      const [from, to] = [earlier && totalLag(earlier), totalLag(history.now)];
      if (earlier === undefined || from === undefined || to === undefined) return { kind: 'waiting' };
      const seconds = secondsBetween(earlier, history.now);
      if (to - from >= seconds && to > highLag) {
        return {
          kind: 'completed',
          text: l10n.t('The lag grew from {0} to {1} in {2} s.', from, to, seconds),
        };
      }
      const missing = l10n.t(
        'The lag went from {0} to {1}. It grows while messages arrive faster than they are read.',
        from,
        to,
      );
      return { kind: 'waiting', missing };
    },
  };
}

function isConsuming(snapshot: LessonSnapshot): boolean {
  return stableMembers(snapshot)?.length === 1 && committedOffsets(snapshot).size > 0;
}

function fastConsumer(l10n: Localizer): LessonStep {
  return {
    task: () => l10n.t('Speed up the consumer to 50 messages per second.'),
    action: () => openGroups(l10n),
    check: (history): StepStatus => {
      const highest = findPeakLag(history);
      const current = totalLag(history.now);
      if (current === undefined) return { kind: 'waiting' };
      // An offset reset can remove the lag without a consumer.
      if (current > lowLag || findLessonGroup(history.now)?.state === 'Empty')
        return { kind: 'waiting', missing: explainLag(history.now, current, l10n) };
      const seconds = secondsBetween(highest.snapshot, history.now);
      return { kind: 'completed', text: l10n.t('The consumer caught up in {0} s.', seconds) };
    },
  };
}

function explainLag(now: LessonSnapshot, lag: number, l10n: Localizer): string {
  if (findLessonGroup(now)?.state === 'Empty') {
    return l10n.t('Members of the group {0}: {1}. One is needed.', learnGroup, 0);
  }
  if (now.consumers.some(({ isKilled }) => !isKilled) && sum(now.consumerRates) < fastRate) {
    return l10n.t('The lag is {0}. Raise the speed of the practice consumer.', lag);
  }
  return l10n.t('The lag is {0}. This step ends at {1}.', lag, lowLag);
}

function openGroups(l10n: Localizer): LessonAction {
  return {
    label: l10n.t('Open Groups'),
    run: (tools) => tools.show(lessonViews.groups),
  };
}
