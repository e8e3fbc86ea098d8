/**
 * Reports two running consumers with the same `group.instance.id`. One error is not enough, because a restart
 * can overlap with the previous process, and a crashed member retains its ID until its session expires.
 */
import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import { type ClientLibrary, getClientLibrary } from '../clientFamily.ts';
import type { ClusterState, MemberState } from '../clusterState.ts';
import type { Consumers } from '../consumers/stalls.ts';
import type { ClientActivity, ObservedClient } from '../events.ts';
import type { Check, Problem, Rule } from '../rule.ts';

interface Evidence {
  readonly instanceId: string;
  /** The classic protocol fences the earlier consumer. The newer protocols reject the later one. */
  readonly error: 'FENCED_INSTANCE_ID' | 'UNRELEASED_INSTANCE_ID';
}

interface Conflict extends Evidence {
  readonly groupId: string;
  readonly firstAt: number;
  lastAt: number;
  /** The latest connection that has received the error. */
  client: ObservedClient;
  isConnected: boolean;
  connectionCount: number;
  /** The member that had the ID when the conflict was first evaluated. */
  holderId?: string;
}

const maxConflicts = 1_000;
/** The time in which a replaced process ends, and in which the heartbeats of a crashed one are missed. */
const minOverlapMs = 10_000;
/** Two processes that restart after the error fence each other in turn. */
const minFencedConnections = 3;
/** The finding disappears this long after the last error, if that client has disconnected. */
const idleMs = 60_000;

export const duplicateInstanceId: Rule<Evidence> = {
  id: 'duplicate-instance-id',
  description: 'Two running consumers of a group have the same instance ID.',
  severity: 'error',
  needsActivity: true,
  createCheck: () => new InstanceIdCheck(),
  explain({ subject, evidence }, l10n) {
    const library = getClientLibrary(subject);
    return {
      label: l10n.t('duplicate instance ID'),
      message: l10n.t(
        'Two consumers of group {0} have the instance ID {1}. One of them was rejected with {2}, and receives no messages.',
        subject.groupId ?? '',
        evidence.instanceId,
        evidence.error,
      ),
      fix: l10n.t(
        'Give each consumer its own {0}, or remove that setting.',
        settingNames[library] ?? 'group.instance.id',
      ),
    };
  },
};

const settingNames: Partial<Record<ClientLibrary, string>> = {
  python: 'group_instance_id',
  faust: 'consumer_group_instance_id',
  platformatic: 'groupInstanceId',
  'franz-go': 'kgo.InstanceID',
  sarama: 'Consumer.Group.InstanceId',
  go: 'kgo.InstanceID / Consumer.Group.InstanceId',
};

class InstanceIdCheck implements Check<Evidence> {
  readonly #conflicts = new BoundedMap<string, Conflict>(maxConflicts);

  observe(activity: ClientActivity): void {
    if (activity.type === 'disconnected') {
      for (const conflict of this.#conflicts.values())
        if (conflict.client.connectionId === activity.client.connectionId) conflict.isConnected = false;
    }
    if (activity.type !== 'rejected') return;
    const { at, client, error, groupId, instanceId } = activity;
    if (error !== 'FENCED_INSTANCE_ID' && error !== 'UNRELEASED_INSTANCE_ID') return;
    if (groupId === undefined || instanceId === undefined) return;
    const conflict = this.#conflicts.getOrCreate(`${groupId} ${instanceId}`, () => ({
      ...{ groupId, instanceId, error, client },
      firstAt: at,
      lastAt: at,
      isConnected: true,
      connectionCount: 1,
    }));
    if (conflict.client.connectionId !== client.connectionId) conflict.connectionCount++;
    conflict.client = client;
    conflict.isConnected = true;
    conflict.lastAt = at;
  }

  evaluate({ now, groups }: ClusterState, { members }: Consumers): readonly Problem<Evidence>[] {
    const problems: Problem<Evidence>[] = [];
    for (const [key, conflict] of this.#conflicts) {
      const { groupId, instanceId, error, client } = conflict;
      const holder = groups
        .find((group) => group.groupId === groupId)
        ?.members.find((member) => member.instanceId === instanceId);
      if (holder === undefined || hasEnded(conflict, holder, now)) {
        this.#conflicts.delete(key);
        continue;
      }
      conflict.holderId ??= holder.memberId;
      if (!members.isRunning(holder.memberId, now) || !outlastsRestart(conflict, now)) continue;
      const { clientId, family } = client;
      const subject = { role: 'consumer', groupId, clientId, family } as const;
      problems.push({ key, subject, evidence: { instanceId, error } });
    }
    return problems;
  }
}

function hasEnded(conflict: Conflict, { memberId }: MemberState, now: number): boolean {
  const { error, holderId = memberId, isConnected, lastAt } = conflict;
  if (error === 'UNRELEASED_INSTANCE_ID' && holderId !== memberId) return true;
  return !isConnected && now - lastAt >= idleMs;
}

function outlastsRestart(
  { error, firstAt, lastAt, isConnected, connectionCount }: Conflict,
  now: number,
): boolean {
  if (error === 'UNRELEASED_INSTANCE_ID') return now - firstAt >= minOverlapMs;
  if (connectionCount >= minFencedConnections) return true;
  return isConnected && now - (connectionCount === 1 ? firstAt : lastAt) >= minOverlapMs;
}
