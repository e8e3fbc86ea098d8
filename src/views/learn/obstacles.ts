/** Finds problems that block a lesson, each with an action that fixes it. */
import type { Localizer } from '../../base/localizer.ts';
import { type Lesson, type LessonAction, type LessonSnapshot, learnTopic } from './lesson.ts';
import { downBrokers, startBroker } from './lessons/brokers.ts';
import { topicPartitions } from './snapshotQueries.ts';

export interface LessonObstacle {
  readonly text: string;
  readonly action: LessonAction;
}

const requiredBrokers = 3;

/**
 * @param snapshot undefined if the embedded cluster is stopped or another cluster is selected
 * @param lesson the open lesson, if any
 */
export function findObstacle(
  snapshot: LessonSnapshot | undefined,
  lesson: Lesson | undefined,
  l10n: Localizer,
): LessonObstacle | undefined {
  if (snapshot === undefined) {
    return {
      text: l10n.t('Lessons run on the embedded cluster of this window.'),
      action: { label: l10n.t('Start cluster'), run: (tools) => tools.startCluster() },
    };
  }
  if (lesson === undefined) return findDownBroker(snapshot, l10n);
  if (lesson.killsBrokers && snapshot.nodes.length < requiredBrokers) {
    return {
      text: l10n.t('This lesson needs 3 brokers. Set eddy.cluster.brokers to 3, then restart the cluster.'),
      action: {
        label: l10n.t('Open settings'),
        run: (tools) => tools.runCommand('workbench.action.openSettings', 'eddy.cluster.brokers'),
      },
    };
  }
  if (lesson.usesTopic && topicPartitions(snapshot).length === 0) {
    return {
      text: l10n.t('The topic {0} was deleted.', learnTopic),
      action: { label: l10n.t('Create it again'), run: (tools) => tools.createTopic() },
    };
  }
  return undefined;
}

/**
 * Reports a broker that is down, with a button that starts it. A lesson may have left it down. The user
 * should notice that, so the broker is not restarted automatically.
 */
function findDownBroker(snapshot: LessonSnapshot, l10n: Localizer): LessonObstacle | undefined {
  const [down] = downBrokers(snapshot);
  if (down === undefined) return undefined;
  return { text: l10n.t('Broker {0} is down.', down), action: startBroker(l10n, down) };
}
