/** Broker actions and checks that several lessons share. */
import type { Localizer } from '../../../base/localizer.ts';
import {
  type DashboardTarget,
  type LessonAction,
  type LessonSnapshot,
  type LessonStep,
  lessonViews,
  type StepHistory,
  type StepStatus,
} from '../lesson.ts';
import { findSteadyStart, nodeActions } from '../snapshotQueries.ts';

/** Eddy returns leaders to their preferred brokers every 5 s, but the user's configs can turn that off. */
const returnTimeoutMs = 20_000;

export function openCluster(l10n: Localizer, target: DashboardTarget = lessonViews.picture): LessonAction {
  return { label: l10n.t('Open Cluster'), run: (tools) => tools.show(target) };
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

/** Returns the last state before a broker went down. A role can move while the user reads the task. */
export function findStateBeforeKill(history: StepHistory): LessonSnapshot {
  const killedAt = Math.min(...downBrokers(history.now).flatMap((id) => findKillTime(history, id) ?? []));
  const isBefore = (snapshot: LessonSnapshot) =>
    snapshot.at <= killedAt && downBrokers(snapshot).length === 0;
  return history.snapshots.findLast(isBefore) ?? history.before;
}

/** Returns undefined unless the broker was killed in this step, and is still down. */
export function findKillTime(history: StepHistory, id: number): number | undefined {
  if (!downBrokers(history.now).includes(id)) return undefined;
  return nodeActions(history, 'killNode').findLast(({ nodeId }) => nodeId === id)?.at;
}

/** Waits until a role has returned to a restarted broker, and then completes with the text. */
export function checkReturn(
  history: StepHistory,
  readHolder: (snapshot: LessonSnapshot) => number,
  text: string,
  l10n: Localizer,
): StepStatus {
  const down = downBrokers(history.now);
  if (down.length > 0)
    return { kind: 'waiting', missing: l10n.t('Brokers that are down: {0}.', down.join(', ')) };
  const holderId = readHolder(history.now);
  const killed = downBrokers(history.before);
  // The user may have started the broker during an earlier step.
  const hasReturned = killed.length > 0 ? killed.includes(holderId) : holderId === readHolder(history.start);
  if (hasReturned && holderId >= 0) return { kind: 'completed', text };
  const start = findSteadyStart(history, returnTimeoutMs, (snapshot) => downBrokers(snapshot).length === 0);
  if (start === undefined || holderId < 0) return { kind: 'waiting' };
  return {
    kind: 'completed',
    text: l10n.t(
      'After {0} s, broker {1} still had the role. auto.leader.rebalance.enable returns it to the preferred broker.',
      returnTimeoutMs / 1_000,
      holderId,
    ),
  };
}

/**
 * Returns the status of a step in which the user must kill a broker, before that broker has been killed. The
 * status is `offTrack` if a broker went down in another way.
 */
export function statusBeforeKill({ now }: StepHistory, targetId: number, l10n: Localizer): StepStatus {
  const [down] = downBrokers(now);
  if (down === undefined) return { kind: 'waiting' };
  const targetState = now.nodes.find(({ nodeId }) => nodeId === targetId)?.state;
  let text = l10n.t('Broker {0} is down.', down);
  if (targetState === 'running') text = l10n.t('Broker {0} is down, not broker {1}.', down, targetId);
  if (targetState === 'stopped' && down === targetId) {
    text = l10n.t(
      'Broker {0} was stopped, not killed, so it moved its partition leaders to other brokers first.',
      down,
    );
  }
  return { kind: 'offTrack', text, undo: startBroker(l10n, down) };
}

/**
 * Returns the step that starts the killed brokers again. It is the last step of a lesson that kills brokers.
 */
export function startDownBrokers(l10n: Localizer, whereToLook = ''): Pick<LessonStep, 'task' | 'action'> {
  return {
    task: ({ before }) => {
      const down = downBrokers(before);
      const task =
        down.length === 1
          ? l10n.t('Start broker {0} again.', down[0] ?? 0)
          : l10n.t('Start all brokers again.');
      return `${task} ${whereToLook}`.trim();
    },
    action: ({ now }) => {
      const down = downBrokers(now);
      if (down.length === 0) return undefined;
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
