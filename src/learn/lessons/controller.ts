/** Lesson 8: the controller is elected by a majority. */
import type { Localizer } from '../../base/localizer.ts';
import { doneTo, toldAfter } from '../facts.ts';
import type { Check, Facts, Lesson, Step } from '../lesson.ts';
import { downBrokers, killBroker, notKilled, openCluster, startDownBrokers } from './brokers.ts';

/** Milliseconds without an election, when one takes less than a second. */
const quietTime = 3_000;

export function controller(l10n: Localizer): Lesson {
  return {
    id: 'controller',
    title: l10n.t('The controller'),
    minutes: 2,
    killsBrokers: true,
    steps: [killController(l10n), loseMajority(l10n), startAgain(l10n)],
    why: {
      question: l10n.t('Why do clusters have 3 controllers or more?'),
      answer: l10n.t('When one of 3 fails, the other two are still a majority.'),
      act: openCluster(l10n),
    },
  };
}

export function killController(l10n: Localizer): Step {
  return {
    task: ({ before }) => l10n.t('Kill broker {0}, the controller.', controllerIn(before)),
    act: ({ before, now }) => killBroker(l10n, now, controllerIn(before)),
    check: (run): Check => {
      const old = controllerIn(run.before);
      const killed = doneTo(run, 'killNode').find(({ nodeId }) => nodeId === old);
      if (killed !== undefined) {
        const next = toldAfter(run, 'controller', killed.at)[0];
        if (next === undefined) return { kind: 'waiting', missing: l10n.t('No controller is elected yet.') };
        const text = l10n.t('Broker {0} was elected after {1} ms.', next.nodeId, next.at - killed.at);
        return { kind: 'completed', text };
      }
      return notKilled(run, old, l10n);
    },
  };
}

function loseMajority(l10n: Localizer): Step {
  return {
    task: () => l10n.t('Kill one more broker.'),
    act: ({ now }) => {
      const next = now.nodes.find(({ state }) => state === 'running')?.nodeId;
      return next === undefined || !hasMajority(now) ? undefined : killBroker(l10n, now, next);
    },
    check: (run): Check => {
      const { nodes } = run.now;
      const running = nodes.length - downBrokers(run.now).length;
      if (hasMajority(run.now)) {
        const missing = l10n.t('Brokers that run: {0} of {1}, still a majority.', running, nodes.length);
        return { kind: 'waiting', missing };
      }
      const lost = run.looks.find((look) => !hasMajority(look));
      const since = lost?.at ?? run.now.at;
      if (run.now.at - since < quietTime || toldAfter(run, 'controller', since).length > 0) {
        return { kind: 'waiting' };
      }
      const text = l10n.t('No controller can be elected: {0} of {1} is no majority.', running, nodes.length);
      return { kind: 'completed', text };
    },
  };
}

function startAgain(l10n: Localizer): Step {
  return {
    ...startDownBrokers(l10n),
    check: ({ now }): Check => {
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

function hasMajority(facts: Facts): boolean {
  return downBrokers(facts).length * 2 < facts.nodes.length;
}

function controllerIn({ reading }: Facts): number {
  return reading.cluster.controllerId;
}
