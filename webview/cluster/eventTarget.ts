/** Finds the topic or group that a timeline event links to. */
import type { ClusterEvent } from '../../src/views/dashboard/dashboardProtocol.ts';

export type EventLinkTarget =
  | { readonly view: 'groups'; readonly group: string }
  | { readonly view: 'messages'; readonly topic: string };

/**
 * Returns undefined if the event needs no link: its topic or group was deleted, or it concerns a broker,
 * whose card is already visible.
 */
export function findEventTarget(event: ClusterEvent): EventLinkTarget | undefined {
  switch (event.type) {
    case 'group':
      return event.event.type === 'removed' ? undefined : { view: 'groups', group: event.event.groupId };
    case 'clientHeld':
      return event.deadline === 'transaction' ? undefined : { view: 'groups', group: event.id };
    case 'topic':
      return event.change === 'deleted' ? undefined : toMessagesTarget(event.topic);
    case 'leader':
    case 'isr':
      // `orders-2` is partition 2 of orders.
      return toMessagesTarget(selectMainPartition(event.partitions).replace(/-\d+$/, ''));
    default:
      return undefined;
  }
}

/** Returns the partition that represents an event. It belongs to an internal topic only if all of them do. */
export function selectMainPartition(partitions: readonly string[]): string {
  return partitions.find((name) => !name.startsWith('__')) ?? partitions[0] ?? '';
}

/** Returns undefined for internal topics, which the Messages view does not list. */
function toMessagesTarget(topic: string): EventLinkTarget | undefined {
  return topic === '' || topic.startsWith('__') ? undefined : { view: 'messages', topic };
}
