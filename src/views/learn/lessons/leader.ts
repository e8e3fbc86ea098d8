/** Lesson 6: when the leader of a partition fails, an in-sync replica takes over. */
import type { Localizer } from '../../../base/localizer.ts';
import {
  type Lesson,
  type LessonSnapshot,
  type LessonStep,
  learnTopic,
  lessonViews,
  type StepHistory,
  type StepStatus,
} from '../lesson.ts';
import { ordersWithKeys } from '../orders.ts';
import {
  eventsSince,
  isRunning,
  newMessageCounts,
  nodeActions,
  topicPartitions,
} from '../snapshotQueries.ts';
import { killBroker, openCluster, startDownBrokers, statusBeforeKill } from './brokers.ts';

const watchedPartition = `${learnTopic}-0`;

export function leaderLesson(l10n: Localizer): Lesson {
  return {
    id: 'leader',
    title: l10n.t('A leader fails'),
    minutes: 2,
    view: lessonViews.cluster,
    usesTopic: true,
    killsBrokers: true,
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
    task: ({ before }) => l10n.t('Kill broker {0}, the leader of partition 0.', firstPartitionLeader(before)),
    action: ({ before, now }) => killBroker(l10n, now, firstPartitionLeader(before)),
    check: (history): StepStatus => {
      const previous = firstPartitionLeader(history.before);
      const killed = nodeActions(history, 'killNode').find(({ nodeId }) => nodeId === previous);
      if (killed !== undefined) {
        const next = eventsSince(history, 'leader', killed.at).find(
          ({ partitions, leader }) =>
            leader >= 0 && leader !== previous && partitions.includes(watchedPartition),
        );
        if (next === undefined) {
          return { kind: 'waiting', missing: l10n.t('Partition 0 has no new leader yet.') };
        }
        const text = l10n.t('Broker {0} is the new leader after {1} ms.', next.leader, next.at - killed.at);
        return { kind: 'completed', text };
      }
      return statusBeforeKill(history, previous, l10n);
    },
  };
}

function publishOne(l10n: Localizer): LessonStep {
  return {
    task: () => l10n.t('Publish a message. Does it still work?'),
    action: () => ({
      label: l10n.t('Publish 1 message'),
      run: (tools) => tools.publish(ordersWithKeys([`order-${Date.now() % 1_000}`])),
    }),
    check: (history): StepStatus => {
      const [arrived] = newMessageCounts(history);
      const target = topicPartitions(history.now).find(({ partition }) => partition === arrived?.partition);
      if (target === undefined) return { kind: 'waiting', missing: l10n.t('No message arrived.') };
      const text = l10n.t(
        'Yes. Replicas that have it: {0} of {1}.',
        target.isr.length,
        target.replicas.length,
      );
      return { kind: 'completed', text };
    },
  };
}

function startAgain(l10n: Localizer): LessonStep {
  return {
    ...startDownBrokers(l10n),
    check: (history): StepStatus => {
      const first = topicPartitions(history.now).find(({ partition }) => partition === 0);
      const started = nodeActions(history, 'startNode').at(-1);
      const isFullyInSync = first !== undefined && first.isr.length === first.replicas.length;
      if (!isFullyInSync || !history.now.nodes.every(({ nodeId }) => isRunning(history.now, nodeId))) {
        return { kind: 'waiting', missing: l10n.t('Partition 0 is not in sync on all its replicas yet.') };
      }
      const seconds =
        (((started && syncedAt(history, started.at)) ?? history.now.at) - (started?.at ?? history.now.at)) /
        1_000;
      const text = l10n.t(
        'In sync again after {0} s. The leader is broker {1}.',
        seconds.toFixed(1),
        first.leader,
      );
      return { kind: 'completed', text };
    },
  };
}

/** Returns the time at which the partition's ISR last grew. */
function syncedAt(history: StepHistory, sinceMs: number): number | undefined {
  return eventsSince(history, 'isr', sinceMs).findLast(
    ({ change, partitions }) => change === 'grows' && partitions.includes(watchedPartition),
  )?.at;
}

function firstPartitionLeader(snapshot: LessonSnapshot): number {
  return topicPartitions(snapshot).find(({ partition }) => partition === 0)?.leader ?? -1;
}
