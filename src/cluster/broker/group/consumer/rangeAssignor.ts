/**
 * Kafka's `range` assignor. It divides the partitions of each topic into ranges, one topic at a time. A
 * member that subscribes to several topics therefore gets the same partition numbers in each topic.
 */
import { partitionKey } from '../../partitionKey.ts';
import { type AssignableTopic, type Assignor, type Subscriber, subscribersByTopic } from './assignor.ts';

export const assignRanges: Assignor = (subscribers) => {
  const assigned = new Map(subscribers.map(({ memberId }) => [memberId, new Set<string>()]));
  for (const [topic, topicSubscribers] of subscribersByTopic(subscribers)) {
    for (const [memberId, partitions] of assignTopic(topic, topicSubscribers)) {
      for (const index of partitions) assigned.get(memberId)?.add(partitionKey(topic.id, index));
    }
  }
  return assigned;
};

/**
 * Divides a topic's partitions evenly among its subscribers. If partitions are left over, they go first to
 * members that already had an extra partition, and then to the other members in list order.
 */
function assignTopic(
  { id, partitions: count }: AssignableTopic,
  topicSubscribers: readonly Subscriber[],
): ReadonlyMap<string, readonly number[]> {
  const indexes = Array.from({ length: count }, (_, index) => index);
  const minPartitionsPerMember = Math.floor(count / topicSubscribers.length);
  let extraPartitions = count % topicSubscribers.length;
  const partitionsByMember = new Map<string, number[]>();
  for (const { memberId, previousTarget } of topicSubscribers) {
    const previous = indexes.filter((index) => previousTarget.has(partitionKey(id, index)));
    const keepsOneMore = previous.length > minPartitionsPerMember && extraPartitions > 0;
    if (keepsOneMore) extraPartitions -= 1;
    partitionsByMember.set(memberId, previous.slice(0, minPartitionsPerMember + (keepsOneMore ? 1 : 0)));
  }
  const retained = new Set([...partitionsByMember.values()].flat());
  const unassigned = indexes.filter((index) => !retained.has(index));
  for (const share of partitionsByMember.values()) {
    if (share.length > minPartitionsPerMember) continue;
    const size = minPartitionsPerMember + (extraPartitions > 0 ? 1 : 0);
    if (extraPartitions > 0) extraPartitions -= 1;
    share.push(...unassigned.splice(0, size - share.length));
  }
  return partitionsByMember;
}
