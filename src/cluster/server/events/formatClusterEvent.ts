/** Formats cluster events as log lines. Pure. */
import type { ClientDeadline } from '../../broker/hold/clientHold.ts';
import type { BrokerAbsenceReason, ClusterEvent } from '../control.ts';

/**
 * The maximum number of partition names in a log line. For the remaining partitions, the line shows only
 * their count.
 */
const maxListedNames = 4;

const absenceDescriptions: Readonly<Record<BrokerAbsenceReason, string>> = {
  shuttingDown: 'is shutting down',
  heartbeatTimeout: 'sent no heartbeat in time',
  restarted: 'restarted',
  unregistered: 'is no longer registered',
  leadershipMoved: 'resigned as leader',
};

const timeoutEffects: Readonly<Record<ClientDeadline['deadline'], string>> = {
  session: 'removed it from group',
  rebalance: 'stopped waiting for it in the rebalance of group',
  recordLock: 'released its messages in group',
  transaction: 'aborted its transaction',
};

/** Returns undefined for events that are not logged here. */
export function formatClusterEvent(event: ClusterEvent): string | undefined {
  switch (event.type) {
    case 'controller': {
      const before = event.before === -1 ? '' : `; previously broker ${event.before}`;
      return `broker ${event.nodeId} is the controller${before}`;
    }
    case 'fenced':
      return `broker ${event.nodeId} is fenced: it ${absenceDescriptions[event.why]}`;
    case 'unfenced':
      return `broker ${event.nodeId} is unfenced: it caught up and sends heartbeats to the controller`;
    case 'leader': {
      const { why } = event;
      const leader = event.leader === -1 ? 'none' : `broker ${event.leader}`;
      const before = event.before === -1 ? 'none' : `broker ${event.before}`;
      if (why === 'preferred') {
        return `${formatList(event.partitions)}: ${leader}, the preferred leader, took over from ${before}`;
      }
      const previous = event.before === -1 ? before : `${before}, which ${absenceDescriptions[why]}`;
      return `${formatList(event.partitions)}: new leader: ${leader}; previous leader: ${previous}`;
    }
    case 'isr': {
      const change = event.change === 'shrinks' ? 'out of sync' : 'in sync again';
      return `${formatList(event.partitions)}: ${change}: broker ${event.replicas.join(', ')}`;
    }
    case 'group': {
      if (event.event.type !== 'fastRejoin') return undefined;
      const { groupId, clientId, savedMs } = event.event;
      return `group ${groupId}: fast rejoin removed ${clientId}, which had closed its connections; Kafka would have waited ${Math.ceil(savedMs / 1000)} s longer`;
    }
    case 'clientHeld':
      return `waiting for ${event.clientId || 'a client'}, which may be paused in a debugger; Kafka would have ${timeoutEffects[event.deadline]} ${event.id}`;
    default:
      return undefined;
  }
}

function formatList(names: readonly string[]): string {
  const remainingCount = names.length - maxListedNames;
  return remainingCount > 0
    ? `${names.slice(0, maxListedNames).join(', ')} and ${remainingCount} more`
    : names.join(', ');
}
