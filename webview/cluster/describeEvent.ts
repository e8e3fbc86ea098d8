/** Describes a cluster event by its kind, what happened, and why. */

import { fillPlaceholders } from '../../src/base/localizer.ts';
import type { ClusterEvent, DashboardStrings } from '../../src/dashboard/dashboardProtocol.ts';
import { describeFaultRequest } from '../describeFault.ts';
import { describeRebalanceReason } from '../describeRebalanceReason.ts';
import type { IconName } from '../icons.ts';
import { selectMainPartition } from './eventTarget.ts';

export interface EventDescription {
  readonly icon: IconName;
  readonly kind: string;
  readonly what: string;
  /** Empty if there is no further explanation. */
  readonly why: string;
}

export function describeEvent(event: ClusterEvent, strings: DashboardStrings): EventDescription {
  switch (event.type) {
    case 'nodeAction':
      return {
        icon: 'zap',
        kind: strings.kindAction,
        what: describeFaultRequest(event.request, strings),
        why: '',
      };
    case 'controller': {
      const why = event.before < 0 ? '' : fillPlaceholders(strings.eventControllerBefore, event.before);
      return {
        icon: 'star-full',
        kind: strings.kindElection,
        what: fillPlaceholders(strings.eventController, event.nodeId),
        why,
      };
    }
    case 'fenced':
      return {
        icon: 'error',
        kind: strings.kindBroker,
        what: fillPlaceholders(strings.eventFenced, event.nodeId),
        why: describeFenceReason(event.why, event.nodeId, strings),
      };
    case 'unfenced':
      return {
        icon: 'pass',
        kind: strings.kindBroker,
        what: fillPlaceholders(strings.eventUnfenced, event.nodeId),
        why: strings.unfencedWhy,
      };
    case 'leader': {
      const names = formatPartitionNames(event.partitions, strings);
      const what =
        event.leader < 0
          ? fillPlaceholders(strings.eventNoLeader, names)
          : fillPlaceholders(strings.eventLeader, names, event.leader);
      const why = event.before < 0 ? '' : describeLeaderChange(event, strings);
      return { icon: 'arrow-up', kind: strings.kindLeader, what, why };
    }
    case 'isr': {
      const template = event.change === 'shrinks' ? strings.eventIsrShrinks : strings.eventIsrGrows;
      const what = fillPlaceholders(
        template,
        formatPartitionNames(event.partitions, strings),
        event.replicas.join(', '),
      );
      return { icon: event.change === 'shrinks' ? 'fold' : 'unfold', kind: strings.kindIsr, what, why: '' };
    }
    case 'topic':
      return {
        icon: 'list-flat',
        kind: strings.kindTopic,
        what: describeTopicEvent(event, strings),
        why: '',
      };
    case 'healthy':
      return { icon: 'pass', kind: strings.kindHealthy, what: strings.eventHealthy, why: '' };
    case 'group':
      return { icon: 'arrow-swap', kind: strings.kindRebalance, ...describeGroupEvent(event.event, strings) };
  }
}

type TopicEvent = Extract<ClusterEvent, { readonly type: 'topic' }>;

function describeTopicEvent({ change, topic, again, client }: TopicEvent, strings: DashboardStrings): string {
  if (change === 'deleted') return fillPlaceholders(strings.eventTopicDeleted, topic);
  if (client === undefined)
    return fillPlaceholders(again ? strings.eventTopicAgain : strings.eventTopicCreated, topic);
  return fillPlaceholders(again ? strings.eventTopicAgainBy : strings.eventTopicCreatedBy, topic, client);
}

type LeaderEvent = Extract<ClusterEvent, { readonly type: 'leader' }>;

function describeLeaderChange({ why, before, leader }: LeaderEvent, strings: DashboardStrings): string {
  return why === 'preferred'
    ? fillPlaceholders(strings.leaderPreferred, leader)
    : describeFenceReason(why, before, strings);
}

type FenceReason = Extract<ClusterEvent, { readonly type: 'fenced' }>['why'];

function describeFenceReason(why: FenceReason, broker: number, strings: DashboardStrings): string {
  const templates = {
    shuttingDown: strings.reasonShutdown,
    heartbeatTimeout: strings.reasonHeartbeatTimeout,
    restarted: strings.reasonRestarted,
    unregistered: strings.reasonUnregistered,
    leadershipMoved: strings.reasonLeadershipMoved,
  };
  return fillPlaceholders(templates[why], broker);
}

function formatPartitionNames(partitions: readonly string[], strings: DashboardStrings): string {
  const name = selectMainPartition(partitions);
  const otherCount = partitions.length - 1;
  return otherCount > 0 ? fillPlaceholders(strings.partitionsAndMore, name, otherCount) : name;
}

type GroupEvent = Extract<ClusterEvent, { readonly type: 'group' }>['event'];

function describeGroupEvent(
  event: GroupEvent,
  strings: DashboardStrings,
): Pick<EventDescription, 'what' | 'why'> {
  switch (event.type) {
    case 'rebalance':
      return {
        what: fillPlaceholders(strings.eventRebalance, event.groupId, event.generation),
        why: describeRebalanceReason(event.reason, strings),
      };
    case 'generation':
      return {
        what: fillPlaceholders(
          strings.eventGeneration,
          event.groupId,
          event.generation,
          event.memberIds.length,
        ),
        why:
          event.protocolName === null ? '' : fillPlaceholders(strings.generationAssignor, event.protocolName),
      };
    case 'fastRejoin':
      return {
        what: fillPlaceholders(strings.eventFastRejoin, event.groupId, event.clientId),
        why: fillPlaceholders(strings.fastRejoinWhy, Math.ceil(event.savedMs / 1000)),
      };
    case 'stable':
      return { what: fillPlaceholders(strings.eventStable, event.groupId, event.generation), why: '' };
    case 'removed':
      return { what: fillPlaceholders(strings.eventGroupRemoved, event.groupId), why: '' };
  }
}
