/** Broker actions and checks that several lessons share. */
import type { Localizer } from '../../../base/localizer.ts';
import {
  type LessonAction,
  type LessonSnapshot,
  type LessonStep,
  lessonViews,
  type StepHistory,
  type StepStatus,
} from '../lesson.ts';

export function openCluster(l10n: Localizer): LessonAction {
  return { label: l10n.t('Open Cluster'), run: (tools) => tools.show(lessonViews.cluster) };
}

export function startBroker(l10n: Localizer, nodeId: number): LessonAction {
  return {
    label: l10n.t('Start broker {0}', nodeId),
    run: (tools) => tools.changeNode('startNode', nodeId),
  };
}

/** Returns undefined if the broker is already down. */
export function killBroker(
  l10n: Localizer,
  { nodes }: LessonSnapshot,
  nodeId: number,
): LessonAction | undefined {
  if (nodes.find((node) => node.nodeId === nodeId)?.state !== 'running') return undefined;
  return {
    label: l10n.t('Kill broker {0}', nodeId),
    run: (tools) => tools.changeNode('killNode', nodeId),
  };
}

export function downBrokers({ nodes }: LessonSnapshot): readonly number[] {
  return nodes.filter(({ state }) => state !== 'running').map(({ nodeId }) => nodeId);
}

/**
 * Returns the status of a step in which the user must kill a broker, before that broker has been killed. The
 * status is `offTrack` if a broker went down in another way.
 */
export function statusBeforeKill({ now }: StepHistory, targetId: number, l10n: Localizer): StepStatus {
  const [down] = downBrokers(now);
  if (down === undefined) return { kind: 'waiting' };
  const text =
    down === targetId
      ? l10n.t(
          'Broker {0} was stopped, not killed, so it moved its partition leaders to other brokers first.',
          down,
        )
      : l10n.t('Broker {0} is down, not broker {1}.', down, targetId);
  return { kind: 'offTrack', text, undo: startBroker(l10n, down) };
}

/**
 * Returns the step that starts the killed brokers again. It is the last step of a lesson that kills brokers.
 */
export function startDownBrokers(l10n: Localizer): Pick<LessonStep, 'task' | 'action'> {
  return {
    task: ({ before }) => {
      const down = downBrokers(before);
      return down.length === 1
        ? l10n.t('Start broker {0} again.', down[0] ?? 0)
        : l10n.t('Start all brokers again.');
    },
    action: ({ now }) => {
      const down = downBrokers(now);
      return down.length === 1
        ? startBroker(l10n, down[0] ?? 0)
        : {
            label: l10n.t('Start all brokers'),
            run: async (tools) => {
              await Promise.all(down.map((nodeId) => tools.changeNode('startNode', nodeId)));
            },
          };
    },
  };
}
