/**
 * Kafka's `range` assignor, which every client supports. For each topic, members are sorted by ID and get
 * consecutive partitions. If the partitions cannot be divided evenly, the first members get one extra
 * partition each.
 */
import type { TopicPartition } from '../../base/kafka/topicPartition.ts';

export interface Subscription {
  readonly memberId: string;
  readonly topics: readonly string[];
}

/** The result contains every member. Surplus members get an empty assignment. */
export function rangeAssign(
  members: readonly Subscription[],
  partitionCounts: ReadonlyMap<string, number>,
): ReadonlyMap<string, readonly TopicPartition[]> {
  const assignment = new Map<string, TopicPartition[]>(members.map((member) => [member.memberId, []]));
  const topics = [...new Set(members.flatMap((member) => member.topics))].toSorted();
  for (const topic of topics) {
    const subscribers = members
      .filter((member) => member.topics.includes(topic))
      .toSorted((a, b) => (a.memberId < b.memberId ? -1 : 1));
    const count = partitionCounts.get(topic) ?? 0;
    let next = 0;
    for (const [index, member] of subscribers.entries()) {
      const assignedCount =
        Math.floor(count / subscribers.length) + (index < count % subscribers.length ? 1 : 0);
      for (let taken = 0; taken < assignedCount; taken++) {
        assignment.get(member.memberId)?.push({ topic, partition: next++ });
      }
    }
  }
  return assignment;
}
