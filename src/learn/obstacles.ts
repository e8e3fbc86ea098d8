/** What keeps lessons from going on, with what helps. Pure. */
import type { Localizer } from '../base/localizer.ts';
import { topicPartitions } from './facts.ts';
import { type Lesson, type LessonAction, type LessonSnapshot, learnTopic } from './lesson.ts';
import { downBrokers, startBroker } from './lessons/brokers.ts';

export interface LessonObstacle {
  readonly text: string;
  readonly act: LessonAction;
}

const requiredBrokers = 3;

/**
 * @param snapshot undefined while the embedded cluster does not run, or while another one is worked with
 * @param lesson the open one
 */
export function findObstacle(
  snapshot: LessonSnapshot | undefined,
  lesson: Lesson | undefined,
  l10n: Localizer,
): LessonObstacle | undefined {
  if (snapshot === undefined) {
    return {
      text: l10n.t('Lessons run on the embedded cluster of this window.'),
      act: { label: l10n.t('Start cluster'), run: (tools) => tools.startCluster() },
    };
  }
  if (lesson === undefined) return findDownBroker(snapshot, l10n);
  if (lesson.killsBrokers && snapshot.nodes.length < requiredBrokers) {
    return {
      text: l10n.t('This lesson needs 3 brokers. Set eddy.cluster.brokers to 3, then restart the cluster.'),
      act: {
        label: l10n.t('Open settings'),
        run: (tools) => tools.runCommand('workbench.action.openSettings', 'eddy.cluster.brokers'),
      },
    };
  }
  if (lesson.usesTopic && topicPartitions(snapshot).length === 0) {
    return {
      text: l10n.t('The topic {0} was deleted.', learnTopic),
      act: { label: l10n.t('Create it again'), run: (tools) => tools.createTopic() },
    };
  }
  return undefined;
}

/** Left by a lesson, perhaps: nothing is started again in silence, nor left down. */
function findDownBroker(snapshot: LessonSnapshot, l10n: Localizer): LessonObstacle | undefined {
  const [down] = downBrokers(snapshot);
  if (down === undefined) return undefined;
  return { text: l10n.t('Broker {0} is down.', down), act: startBroker(l10n, down) };
}
