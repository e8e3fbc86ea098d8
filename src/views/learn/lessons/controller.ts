/** Lesson 8: the controller is elected by a majority. */
import type { Localizer } from '../../../base/localizer.ts';
import {
  type Lesson,
  type LessonSnapshot,
  type LessonStep,
  lessonViews,
  type StepStatus,
} from '../lesson.ts';
import { eventsSince, nodeActions } from '../snapshotQueries.ts';
import { downBrokers, killBroker, openCluster, startDownBrokers, statusBeforeKill } from './brokers.ts';

/**
 * How long to wait before concluding that there is no election. An election normally takes less than a
 * second.
 */
const noElectionMs = 3_000;

export function controllerLesson(l10n: Localizer): Lesson {
  return {
    id: 'controller',
    title: l10n.t('The controller'),
    minutes: 2,
    view: lessonViews.cluster,
    killsBrokers: true,
    steps: [killController(l10n), loseMajority(l10n), startAgain(l10n)],
    why: {
      question: l10n.t('Why do clusters have 3 controllers or more?'),
      answer: l10n.t('When one of 3 fails, the other two are still a majority.'),
      action: openCluster(l10n),
    },
  };
}

export function killController(l10n: Localizer): LessonStep {
  return {
    task: ({ before }) => l10n.t('Kill broker {0}, the controller.', activeControllerId(before)),
    action: ({ before, now }) => killBroker(l10n, now, activeControllerId(before)),
    check: (history): StepStatus => {
      const previous = activeControllerId(history.before);
      const killed = nodeActions(history, 'killNode').find(({ nodeId }) => nodeId === previous);
      if (killed !== undefined) {
        const next = eventsSince(history, 'controller', killed.at)[0];
        if (next === undefined) return { kind: 'waiting', missing: l10n.t('No controller is elected yet.') };
        const text = l10n.t('Broker {0} was elected after {1} ms.', next.nodeId, next.at - killed.at);
        return { kind: 'completed', text };
      }
      return statusBeforeKill(history, previous, l10n);
    },
  };
}

function loseMajority(l10n: Localizer): LessonStep {
  return {
    task: () => l10n.t('Kill one more broker.'),
    action: ({ now }) => {
      const next = now.nodes.find(({ state }) => state === 'running')?.nodeId;
      return next === undefined || !hasMajority(now) ? undefined : killBroker(l10n, now, next);
    },
    check: (history): StepStatus => {
      const { nodes } = history.now;
      const running = nodes.length - downBrokers(history.now).length;
      if (hasMajority(history.now)) {
        const missing = l10n.t('Running brokers: {0} of {1}, still a majority.', running, nodes.length);
        return { kind: 'waiting', missing };
      }
      const lost = history.snapshots.find((snapshot) => !hasMajority(snapshot));
      const since = lost?.at ?? history.now.at;
      if (history.now.at - since < noElectionMs || eventsSince(history, 'controller', since).length > 0) {
        return { kind: 'waiting' };
      }
      const text = l10n.t(
        'No controller can be elected: {0} of {1} is not a majority.',
        running,
        nodes.length,
      );
      return { kind: 'completed', text };
    },
  };
}

function startAgain(l10n: Localizer): LessonStep {
  return {
    ...startDownBrokers(l10n),
    check: ({ now }): StepStatus => {
      const down = downBrokers(now);
      const { controllerId } = now.reading.cluster;
      if (down.length > 0) {
        return { kind: 'waiting', missing: l10n.t('Brokers that are down: {0}.', down.join(', ')) };
      }
      return controllerId < 0 || now.reading.withoutMajority
        ? { kind: 'waiting', missing: l10n.t('No controller is elected yet.') }
        : { kind: 'completed', text: l10n.t('Broker {0} is the controller.', controllerId) };
    },
  };
}

function hasMajority(snapshot: LessonSnapshot): boolean {
  return downBrokers(snapshot).length * 2 < snapshot.nodes.length;
}

function activeControllerId({ reading }: LessonSnapshot): number {
  return reading.cluster.controllerId;
}
