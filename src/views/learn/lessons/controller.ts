/** Lesson 8: the controller is elected by a majority. */
import type { Localizer } from '../../../base/localizer.ts';
import {
  type Lesson,
  type LessonSnapshot,
  type LessonStep,
  lessonViews,
  type StepStatus,
} from '../lesson.ts';
import { eventsSince, findSteadyStart } from '../snapshotQueries.ts';
import {
  downBrokers,
  findKillTime,
  findStateBeforeKill,
  killBroker,
  openCluster,
  startDownBrokers,
  statusBeforeKill,
} from './brokers.ts';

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
    view: lessonViews.picture,
    usesTopic: true,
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
    task: (history) =>
      l10n.t(
        'Kill broker {0}, the controller. Watch the star move to another broker.',
        activeControllerId(findStateBeforeKill(history)),
      ),
    action: (history) => killBroker(l10n, history.now, activeControllerId(findStateBeforeKill(history))),
    check: (history): StepStatus => {
      const previous = activeControllerId(findStateBeforeKill(history));
      const killedAt = findKillTime(history, previous);
      if (killedAt !== undefined) {
        const next = eventsSince(history, 'controller', killedAt)[0];
        if (next === undefined) return { kind: 'waiting', missing: l10n.t('No controller is elected yet.') };
        const text = l10n.t(
          'Broker {0} was elected after {1} ms. The controller chooses new leaders for the partitions of a failed broker.',
          next.nodeId,
          next.at - killedAt,
        );
        return { kind: 'completed', text };
      }
      return statusBeforeKill(history, previous, l10n);
    },
  };
}

function loseMajority(l10n: Localizer): LessonStep {
  return {
    task: () => l10n.t('Kill one more broker. Watch the star disappear.'),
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
        'No controller was elected, because {0} of {1} is not a majority.',
        running,
        nodes.length,
      );
      return { kind: 'completed', text };
    },
  };
}

function startAgain(l10n: Localizer): LessonStep {
  return {
    ...startDownBrokers(l10n, l10n.t('Watch which broker gets the star.')),
    check: (history): StepStatus => {
      const { now } = history;
      const down = downBrokers(now);
      const { controllerId } = now.reading.cluster;
      if (down.length > 0) {
        return { kind: 'waiting', missing: l10n.t('Brokers that are down: {0}.', down.join(', ')) };
      }
      // The metadata can be older than the election, and a second election can follow.
      const isUnchanged = (snapshot: LessonSnapshot): boolean =>
        downBrokers(snapshot).length === 0 && activeControllerId(snapshot) === controllerId;
      if (controllerId < 0 || now.reading.withoutMajority)
        return { kind: 'waiting', missing: l10n.t('No controller is elected yet.') };
      if (!findSteadyStart(history, noElectionMs, isUnchanged)) return { kind: 'waiting' };
      // An election can be newer than the latest reading.
      const election = eventsSince(history, 'controller', 0).at(-1);
      if (election !== undefined && election.nodeId !== controllerId) return { kind: 'waiting' };
      const text = l10n.t(
        'The majority elected broker {0}. Unlike a leader, the controller does not return to a restarted broker: only an election changes it.',
        controllerId,
      );
      return { kind: 'completed', text };
    },
  };
}

function hasMajority(snapshot: LessonSnapshot): boolean {
  return downBrokers(snapshot).length * 2 < snapshot.nodes.length;
}

function activeControllerId({ reading }: LessonSnapshot): number {
  return reading.cluster.controllerId;
}
