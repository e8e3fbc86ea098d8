/** Lesson 3: lag grows while messages arrive faster than they are read. */
import type { Localizer } from '../../../base/localizer.ts';
import {
  type Lesson,
  type LessonAction,
  type LessonStep,
  learnGroup,
  lessonViews,
  type StepStatus,
} from '../lesson.ts';
import {
  findLessonGroup,
  findSnapshotOlderThan,
  newMessageCounts,
  sum,
  totalLag,
} from '../snapshotQueries.ts';

const slowRate = 10;
/** The period over which rates are measured. */
const rateWindowMs = 3_000;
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

function traffic(l10n: Localizer): LessonStep {
  return {
    task: () => l10n.t('Publish 30 messages per second.'),
    action: () => ({ label: l10n.t('Start traffic'), run: (tools) => tools.startTraffic() }),
    check: (history): StepStatus => {
      const earlier = findSnapshotOlderThan(history, rateWindowMs);
      const arrived = sum(
        newMessageCounts({ ...history, before: earlier ?? history.now }).map(({ count }) => count),
      );
      const perSecond = earlier === undefined ? 0 : (arrived * 1_000) / (history.now.at - earlier.at);
      return perSecond < minMessagesPerSecond
        ? {
            kind: 'waiting',
            missing: l10n.t('Messages arriving per second: {0}.', Math.round(perSecond)),
          }
        : { kind: 'completed', text: l10n.t('{0} messages arrive per second.', Math.round(perSecond)) };
    },
  };
}

function slowConsumer(l10n: Localizer): LessonStep {
  return {
    task: () => l10n.t('Read them with one slow consumer.'),
    action: () => ({
      label: l10n.t('Start a slow consumer'),
      run: (tools) => tools.setPracticeConsumers(1, slowRate),
    }),
    check: (history): StepStatus => {
      const members = findLessonGroup(history.now)?.members.length ?? 0;
      if (members !== 1) {
        const missing = l10n.t('Members of the group {0}: {1}. One is needed.', learnGroup, members);
        return { kind: 'waiting', missing };
      }
      const earlier = findSnapshotOlderThan(history, rateWindowMs);
      const [from, to] = [earlier && totalLag(earlier), totalLag(history.now)];
      if (earlier === undefined || from === undefined || to === undefined) return { kind: 'waiting' };
      const perSecond = ((to - from) * 1_000) / (history.now.at - earlier.at);
      return perSecond >= 1 && to > highLag
        ? {
            kind: 'completed',
            text: l10n.t('The lag grows by {0} messages per second.', Math.round(perSecond)),
          }
        : { kind: 'waiting', missing: l10n.t('The lag is {0} and is barely growing.', to) };
    },
  };
}

function fastConsumer(l10n: Localizer): LessonStep {
  return {
    task: () => l10n.t('Speed up the consumer to 50 messages per second.'),
    action: () => openGroups(l10n),
    check: ({ snapshots, now }): StepStatus => {
      const lags = snapshots.map((snapshot) => ({ at: snapshot.at, lag: totalLag(snapshot) ?? 0 }));
      const highest = lags.reduce((max, sample) => (sample.lag >= max.lag ? sample : max));
      const current = totalLag(now);
      if (current === undefined || current >= lowLag || highest.lag <= highLag) {
        const missing = l10n.t('The lag is {0}. Raise the speed of the practice consumer.', current ?? '?');
        return { kind: 'waiting', missing };
      }
      const seconds = Math.round((now.at - highest.at) / 1_000);
      return { kind: 'completed', text: l10n.t('The consumer caught up in {0} s.', seconds) };
    },
  };
}

function openGroups(l10n: Localizer): LessonAction {
  return {
    label: l10n.t('Open Groups'),
    run: (tools) => tools.show(lessonViews.groups),
  };
}
