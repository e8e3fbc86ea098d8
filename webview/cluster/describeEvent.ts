/** Describes a cluster event by its kind, what happened, and why. */
import * as l10n from '@vscode/l10n';
import type { ClusterEvent } from '../../src/views/dashboard/dashboardProtocol.ts';
import type { IconName } from '../controls/icons.ts';
import { describeFaultRequest } from '../texts/describeFault.ts';
import { describeHold } from '../texts/describeHold.ts';
import { describeRebalanceReason } from '../texts/describeRebalanceReason.ts';
import { isInternalPartition, selectMainPartition } from './eventTarget.ts';

export interface EventDescription {
  readonly icon: IconName;
  readonly kind: string;
  readonly what: string;
  /** Empty if there is no further explanation. */
  readonly why: string;
}

export function describeEvent(event: ClusterEvent): EventDescription {
  switch (event.type) {
    case 'nodeAction':
      return {
        icon: 'zap',
        kind: l10n.t('Action'),
        what: describeFaultRequest(event.request),
        why: '',
      };
    case 'controller': {
      const why = event.before < 0 ? '' : l10n.t('previously broker {0}', event.before);
      return {
        icon: 'star-full',
        kind: l10n.t('Election'),
        what: l10n.t('Broker {0} is now the controller', event.nodeId),
        why,
      };
    }
    case 'fenced':
      return {
        icon: 'error',
        kind: l10n.t('Broker'),
        what: l10n.t('Broker {0} fenced', event.nodeId),
        why: describeFenceReason(event.why, event.nodeId),
      };
    case 'unfenced':
      return {
        icon: 'pass',
        kind: l10n.t('Broker'),
        what: l10n.t('Broker {0} unfenced', event.nodeId),
        why: l10n.t('it caught up and sends heartbeats to the controller'),
      };
    case 'leader': {
      const names = formatPartitionNames(event.partitions);
      const what =
        event.leader < 0
          ? l10n.t('{0}: no leader', names)
          : l10n.t('{0}: broker {1} is now the leader', names, event.leader);
      const why = event.before < 0 ? '' : describeLeaderChange(event);
      return { icon: 'arrow-up', kind: l10n.t('Leader'), what, why };
    }
    case 'isr': {
      const names = formatPartitionNames(event.partitions);
      const replicas = event.replicas.join(', ');
      const what =
        event.change === 'shrinks'
          ? l10n.t('{0}: broker {1} left the ISR', names, replicas)
          : l10n.t('{0}: broker {1} rejoined the ISR', names, replicas);
      return { icon: event.change === 'shrinks' ? 'fold' : 'unfold', kind: l10n.t('ISR'), what, why: '' };
    }
    case 'topic':
      return {
        icon: 'list-flat',
        kind: l10n.t('Topic'),
        what: describeTopicEvent(event),
        why: '',
      };
    case 'healthy':
      return {
        icon: 'pass',
        kind: l10n.t('Recovered'),
        what: l10n.t('All partitions accept writes again'),
        why: '',
      };
    case 'clientHeld':
      return describeHeldClient(event);
    case 'group':
      return { icon: 'arrow-swap', kind: l10n.t('Rebalance'), ...describeGroupEvent(event.event) };
  }
}

function describeHeldClient(event: Extract<ClusterEvent, { readonly type: 'clientHeld' }>): EventDescription {
  return {
    icon: 'debug-pause',
    kind: l10n.t('Debugger'),
    what: `${event.id}: ${l10n.t('{0} may be paused in a debugger', event.clientId)}`,
    why: describeHold(event.deadline),
  };
}

type TopicEvent = Extract<ClusterEvent, { readonly type: 'topic' }>;

function describeTopicEvent({ change, topic, again, client }: TopicEvent): string {
  if (change === 'deleted') return l10n.t('{0} deleted', topic);
  if (client === undefined) return again ? l10n.t('{0} created again', topic) : l10n.t('{0} created', topic);
  return again
    ? l10n.t('{0} created again by client {1}', topic, client)
    : l10n.t('{0} created by client {1}', topic, client);
}

type LeaderEvent = Extract<ClusterEvent, { readonly type: 'leader' }>;

function describeLeaderChange({ why, before, leader }: LeaderEvent): string {
  return why === 'preferred'
    ? l10n.t('broker {0} is the preferred leader', leader)
    : describeFenceReason(why, before);
}

type FenceReason = Extract<ClusterEvent, { readonly type: 'fenced' }>['why'];

function describeFenceReason(why: FenceReason, broker: number): string {
  const reasons = {
    shuttingDown: l10n.t('broker {0} is shutting down', broker),
    heartbeatTimeout: l10n.t('broker {0} sent no heartbeat in time', broker),
    restarted: l10n.t('broker {0} restarted', broker),
    unregistered: l10n.t('broker {0} is no longer registered', broker),
    leadershipMoved: l10n.t('leadership moved from broker {0}', broker),
  };
  return reasons[why];
}

function formatPartitionNames(partitions: readonly string[]): string {
  const name = selectMainPartition(partitions);
  if (partitions.length <= 1) return name;
  const internalCount = partitions.filter(isInternalPartition).length;
  if (internalCount === partitions.length) return l10n.t('{0} internal partitions', internalCount);
  const otherCount = partitions.length - internalCount - 1;
  const names = otherCount > 0 ? l10n.t('{0} and {1} more', name, otherCount) : name;
  return internalCount > 0 ? l10n.t('{0} (+{1} internal)', names, internalCount) : names;
}

type GroupEvent = Extract<ClusterEvent, { readonly type: 'group' }>['event'];

function describeGroupEvent(event: GroupEvent): Pick<EventDescription, 'what' | 'why'> {
  switch (event.type) {
    case 'rebalance':
      return {
        what: l10n.t('{0}: rebalance started, generation {1} ends', event.groupId, event.generation),
        why: describeRebalanceReason(event.reason),
      };
    case 'generation':
      return {
        what: l10n.t(
          '{0}: generation {1} started, members: {2}',
          event.groupId,
          event.generation,
          event.memberIds.length,
        ),
        why: event.protocolName === null ? '' : l10n.t('assignor {0}', event.protocolName),
      };
    case 'fastRejoin':
      return {
        what: l10n.t('{0}: fast rejoin removed {1}', event.groupId, event.clientId),
        why: l10n.t(
          'it closed its connections; Kafka would have waited {0} s longer',
          Math.ceil(event.savedMs / 1000),
        ),
      };
    case 'stable':
      return {
        what: l10n.t('{0}: partitions assigned for generation {1}', event.groupId, event.generation),
        why: '',
      };
    case 'removed':
      return { what: l10n.t('{0}: group deleted', event.groupId), why: '' };
  }
}
