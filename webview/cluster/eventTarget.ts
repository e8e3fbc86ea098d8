/** Finds the topic or group that a timeline event links to. */
import type { ClusterEvent } from '../../src/views/dashboard/dashboardProtocol.ts';

export type EventLinkTarget =
  { readonly view: 'groups'; readonly group: string } | { readonly view: 'messages'; readonly topic: string };

/**
 * Returns undefined if the event needs no link: its topic or group was deleted, or it concerns a broker,
 * which is already visible.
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
      return toMessagesTarget(toTopicName(selectMainPartition(event.partitions)));
    default:
      return undefined;
  }
}

/** Returns the partition that represents an event. The user's topics precede others, such as `_schemas`. */
export function selectMainPartition(partitions: readonly string[]): string {
  const candidates = partitions.filter((name) => !isInternalPartition(name));
  return candidates.find((name) => !name.startsWith('_')) ?? candidates[0] ?? partitions[0] ?? '';
}

/** Matches the topics that Kafka marks as internal, so that the counts of all views agree. */
export function isInternalPartition(name: string): boolean {
  return /^__(consumer_offsets|transaction_state|share_group_state)-\d+$/.test(name);
}

/** `orders-2` is partition 2 of orders. */
export function toTopicName(partition: string): string {
  return partition.replace(/-\d+$/, '');
}

/** Returns undefined for internal topics, which the Messages view does not list. */
function toMessagesTarget(topic: string): EventLinkTarget | undefined {
  return topic === '' || topic.startsWith('__') ? undefined : { view: 'messages', topic };
}
