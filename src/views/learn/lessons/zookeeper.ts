/** Lesson 9: how much metadata a new controller had to load when Kafka stored it in ZooKeeper. */
import type { Localizer } from '../../../base/localizer.ts';
import { buildComparison } from '../../dashboard/comparison/comparison.ts';
import type { FaultComparison } from '../../dashboard/comparison/comparisonProtocol.ts';
import {
  type Lesson,
  type LessonAction,
  type LessonStep,
  lessonViews,
  type StepHistory,
  type StepStatus,
} from '../lesson.ts';
import { downBrokers, openCluster, startDownBrokers } from './brokers.ts';
import { killController } from './controller.ts';

const manyPartitions = 100_000;

export function zookeeperLesson(l10n: Localizer): Lesson {
  return {
    id: 'zookeeper',
    title: l10n.t('Without ZooKeeper'),
    minutes: 3,
    view: lessonViews.cluster,
    killsBrokers: true,
    steps: [openComparison(l10n), killAndCompare(l10n), choosePartitions(l10n), startAgain(l10n)],
    why: {
      question: l10n.t('Why did Kafka remove ZooKeeper?'),
      answer: l10n.t(
        'It was a second system to run, and each new controller had to read all metadata from it.',
      ),
      action: openCluster(l10n, lessonViews.cluster),
    },
  };
}

function openComparison(l10n: Localizer): LessonStep {
  return {
    task: () => l10n.t('Open the Cluster view, and select ZooKeeper there.'),
    action: () => openCluster(l10n, lessonViews.cluster),
    check: ({ now }): StepStatus =>
      now.shown.comparedPartitions === undefined
        ? waitForComparison(l10n)
        : {
            kind: 'completed',
            text: l10n.t('It compares this cluster with a model of Kafka 3.9 and ZooKeeper.'),
          },
  };
}

function waitForComparison(l10n: Localizer): StepStatus {
  const missing = l10n.t('The Cluster view does not show ZooKeeper. Select it below the brokers.');
  return { kind: 'waiting', missing };
}

function killAndCompare(l10n: Localizer): LessonStep {
  const { task, action, check } = killController(l10n);
  return {
    task,
    action,
    check: (history) => {
      const killed = check(history);
      const played = killed.kind === 'completed' ? simulateLastFault(history) : undefined;
      if (played === undefined) return killed;
      const { initialReads } = played.zookeeper;
      const text = l10n.t(
        'The new controller needed no initial reads. With ZooKeeper, it would read {0} entries.',
        initialReads,
      );
      return { kind: 'completed', text };
    },
  };
}

function choosePartitions(l10n: Localizer): LessonStep {
  const open: LessonAction = openCluster(l10n, lessonViews.cluster);
  return {
    task: () => l10n.t('In the row for a large cluster, select 100,000 partitions.'),
    action: () => open,
    check: ({ now }): StepStatus => {
      if (now.shown.comparedPartitions === undefined) return waitForComparison(l10n);
      return now.shown.comparedPartitions < manyPartitions
        ? { kind: 'waiting', missing: l10n.t('Fewer partitions are selected.') }
        : {
            kind: 'completed',
            text: l10n.t(
              'With ZooKeeper, a new controller would read for many seconds. With KRaft, it reads nothing.',
            ),
          };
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
            text: l10n.t('All brokers are running, and they store the metadata themselves.'),
          }
        : { kind: 'waiting', missing: l10n.t('Brokers that are down: {0}.', downBrokers(now).join(', ')) },
  };
}

/** Returns the ZooKeeper comparison for the last fault in this step. */
function simulateLastFault({ now, events }: StepHistory): FaultComparison | undefined {
  const { cluster } = now.reading;
  const lastFault = { fault: 'latest', partitions: manyPartitions } as const;
  const { scenario } = buildComparison(lastFault, {
    cluster,
    events,
    brokers: now.nodes.length,
    // The value is irrelevant, because this lesson does not show durations.
    sessionTimeoutMs: 1_000,
    now: now.at,
  });
  return scenario?.kind === 'fault' ? scenario : undefined;
}
