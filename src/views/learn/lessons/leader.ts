/** Lesson 6: when the leader of a partition fails, an in-sync replica takes over. */
import type { Localizer } from '../../../base/localizer.ts';
import {
  type Lesson,
  type LessonSnapshot,
  type LessonStep,
  learnTopic,
  lessonViews,
  type StepStatus,
} from '../lesson.ts';
import { ordersWithKeys } from '../orders.ts';
import { eventsSince, topicPartitions, writtenSince } from '../snapshotQueries.ts';
import {
  checkReturn,
  findKillTime,
  findStateBeforeKill,
  killBroker,
  openCluster,
  startDownBrokers,
  statusBeforeKill,
} from './brokers.ts';

const watchedPartition = `${learnTopic}-0`;

export function leaderLesson(l10n: Localizer): Lesson {
  return {
    id: 'leader',
    title: l10n.t('A leader fails'),
    minutes: 2,
    view: lessonViews.picture,
    usesTopic: true,
    hasTraffic: true,
    readsMessages: true,
    killsBrokers: true,
    setUp: (tools) => tools.setPracticeConsumers(1),
    steps: [killLeader(l10n), publishOne(l10n), startAgain(l10n)],
    why: {
      question: l10n.t('Why does a partition need a leader?'),
      answer: l10n.t('One broker decides the order of the messages, so that all replicas are the same.'),
      action: openCluster(l10n),
    },
  };
}

function killLeader(l10n: Localizer): LessonStep {
  return {
    task: (history) =>
      l10n.t(
        'Kill broker {0}, the leader of partition 0. Watch the arrows of P0 move.',
        firstPartitionLeader(findStateBeforeKill(history)),
      ),
    action: (history) => killBroker(l10n, history.now, firstPartitionLeader(findStateBeforeKill(history))),
    check: (history): StepStatus => {
      const previous = firstPartitionLeader(findStateBeforeKill(history));
      const killedAt = findKillTime(history, previous);
      if (killedAt !== undefined) {
        const next = eventsSince(history, 'leader', killedAt).find(
          ({ partitions, leader }) =>
            leader >= 0 && leader !== previous && partitions.includes(watchedPartition),
        );
        if (next === undefined) {
          return { kind: 'waiting', missing: l10n.t('Partition 0 has no new leader yet.') };
        }
        const text = l10n.t(
          'Broker {0} became the leader after {1} ms. Only the leader serves clients, while followers copy its messages.',
          next.leader,
          next.at - killedAt,
        );
        return { kind: 'completed', text };
      }
      return statusBeforeKill(history, previous, l10n);
    },
  };
}

function publishOne(l10n: Localizer): LessonStep {
  return {
    task: () =>
      l10n.t('Publish a message yourself. Note that the offsets of the killed broker no longer grow.'),
    action: () => ({
      label: l10n.t('Publish 1 message'),
      run: (tools) => tools.publish(ordersWithKeys([`order-${Date.now() % 1_000}`])),
    }),
    check: (history): StepStatus => {
      const [arrived] = writtenSince(history.before, history.now);
      const target = topicPartitions(history.now).find(({ partition }) => partition === arrived?.partition);
      if (target === undefined)
        return { kind: 'waiting', missing: l10n.t('No message from you has arrived.') };
      const text = l10n.t(
        'It arrived in partition {0}, while {1} of {2} replicas were in sync.',
        target.partition,
        target.isr.length,
        target.replicas.length,
      );
      return { kind: 'completed', text };
    },
  };
}

function startAgain(l10n: Localizer): LessonStep {
  return {
    ...startDownBrokers(l10n, l10n.t('Watch its bars catch up, and the arrows of P0 return.')),
    check: (history): StepStatus => {
      const leader = firstPartitionLeader(history.now);
      const text = l10n.t(
        'Broker {0} copied what it had missed, and became the leader again. By default, Kafka returns leaders every 5 minutes, and Eddy every 5 s.',
        leader,
      );
      return checkReturn(history, firstPartitionLeader, text, l10n);
    },
  };
}

function firstPartitionLeader(snapshot: LessonSnapshot): number {
  return topicPartitions(snapshot).find(({ partition }) => partition === 0)?.leader ?? -1;
}
