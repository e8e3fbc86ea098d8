/** Lesson 6: when the leader of a partition dies, a replica in sync takes over. */
import type { Localizer } from '../../base/localizer.ts';
import { arrivedIn, doneTo, isRunning, partitionsOf, toldAfter } from '../facts.ts';
import { type Check, type Facts, type Lesson, learnTopic, type Run, type Step } from '../lesson.ts';
import { ordersWithKeys } from '../orders.ts';
import { killBroker, notKilled, openCluster, startDownBrokers } from './brokers.ts';

const watched = `${learnTopic}-0`;

export function leaderLesson(l10n: Localizer): Lesson {
  return {
    id: 'leader',
    title: l10n.t('A leader fails'),
    minutes: 2,
    usesTopic: true,
    killsBrokers: true,
    steps: [killLeader(l10n), publishOne(l10n), startAgain(l10n)],
    why: {
      question: l10n.t('Why does a partition need a leader?'),
      answer: l10n.t('One broker decides the order of the messages, so that all replicas are the same.'),
      act: openCluster(l10n),
    },
  };
}

function killLeader(l10n: Localizer): Step {
  return {
    task: ({ before }) => l10n.t('Kill broker {0}, the leader of partition 0.', leaderIn(before)),
    act: ({ before, now }) => killBroker(l10n, now, leaderIn(before)),
    check: (run): Check => {
      const old = leaderIn(run.before);
      const killed = doneTo(run, 'killNode').find(({ nodeId }) => nodeId === old);
      if (killed !== undefined) {
        const next = toldAfter(run, 'leader', killed.at).find(
          ({ partitions, leader }) => leader >= 0 && leader !== old && partitions.includes(watched),
        );
        if (next === undefined) {
          return { kind: 'waiting', missing: l10n.t('Partition 0 has no new leader yet.') };
        }
        const text = l10n.t('Broker {0} is the new leader after {1} ms.', next.leader, next.at - killed.at);
        return { kind: 'completed', text };
      }
      return notKilled(run, old, l10n);
    },
  };
}

function publishOne(l10n: Localizer): Step {
  return {
    task: () => l10n.t('Publish a message. Does it still work?'),
    act: () => ({
      label: l10n.t('Publish 1 message'),
      run: (tools) => tools.publish(ordersWithKeys([`order-${Date.now() % 1_000}`])),
    }),
    check: (run): Check => {
      const [arrived] = arrivedIn(run);
      const found = partitionsOf(run.now).find(({ partition }) => partition === arrived?.partition);
      if (found === undefined) return { kind: 'waiting', missing: l10n.t('No message arrived.') };
      const text = l10n.t('Yes. Replicas that have it: {0} of {1}.', found.isr.length, found.replicas.length);
      return { kind: 'completed', text };
    },
  };
}

function startAgain(l10n: Localizer): Step {
  return {
    ...startDownBrokers(l10n),
    check: (run): Check => {
      const first = partitionsOf(run.now).find(({ partition }) => partition === 0);
      const started = doneTo(run, 'startNode').at(-1);
      const isWhole = first !== undefined && first.isr.length === first.replicas.length;
      if (!isWhole || !run.now.nodes.every(({ nodeId }) => isRunning(run.now, nodeId))) {
        return { kind: 'waiting', missing: l10n.t('Partition 0 is not in sync on all its replicas yet.') };
      }
      const seconds =
        (((started && syncedAt(run, started.at)) ?? run.now.at) - (started?.at ?? run.now.at)) / 1_000;
      const text = l10n.t(
        'In sync again after {0} s. The leader is broker {1}.',
        seconds.toFixed(1),
        first.leader,
      );
      return { kind: 'completed', text };
    },
  };
}

/** When the last of the partition's replicas was in sync again. */
function syncedAt(run: Run, from: number): number | undefined {
  return toldAfter(run, 'isr', from).findLast(
    ({ change, partitions }) => change === 'grows' && partitions.includes(watched),
  )?.at;
}

function leaderIn(facts: Facts): number {
  return partitionsOf(facts).find(({ partition }) => partition === 0)?.leader ?? -1;
}
