/**
 * Kafka's default assignor, `uniform`. It balances the number of partitions per member across all topics and
 * minimizes partition movement.
 */
import { partitionKey } from '../../partitionKey.ts';
import { type Assignor, type Subscriber, subscribersByTopic } from './assignor.ts';
import { topicIdFromKey } from './partitions.ts';

/** The partition keys by member ID. */
type Assignments = ReadonlyMap<string, Set<string>>;

export const assignUniformly: Assignor = (subscribers) => {
  const topicsById = new Map(
    [...subscribersByTopic(subscribers)]
      // Assign the topics with the fewest subscribers first, so that the other topics can even out the load.
      .toSorted(([, a], [, b]) => a.length - b.length)
      .map(([topic, members]) => [topic.id, { count: topic.partitions, members }] as const),
  );
  const assignments: Assignments = new Map(subscribers.map(({ memberId }) => [memberId, new Set<string>()]));
  const assignedKeys = new Set<string>();
  for (const { memberId, previousTarget, topics } of subscribers) {
    const counts = new Map(topics.map(({ id, partitions }) => [id, partitions]));
    for (const key of previousTarget) {
      const topicId = topicIdFromKey(key);
      const exists = Number(key.slice(topicId.length + 1)) < (counts.get(topicId) ?? 0);
      if (!exists || assignedKeys.has(key)) continue;
      assignedKeys.add(key);
      assignments.get(memberId)?.add(key);
    }
  }
  for (const [topicId, { count, members }] of topicsById) {
    for (let index = 0; index < count; index += 1) {
      const key = partitionKey(topicId, index);
      if (!assignedKeys.has(key)) assignments.get(findLeastLoaded(assignments, members))?.add(key);
    }
  }
  while (moveOnePartition(assignments, (topicId) => topicsById.get(topicId)?.members ?? [])) {
    // Every move reduces the imbalance, so the loop terminates.
  }
  return assignments;
};

function findLeastLoaded(assignments: Assignments, members: readonly Subscriber[]): string {
  let leastLoadedId = '';
  let minSize = Number.POSITIVE_INFINITY;
  for (const { memberId } of members) {
    const size = assignments.get(memberId)?.size ?? 0;
    if (size >= minSize) continue;
    leastLoadedId = memberId;
    minSize = size;
  }
  return leastLoadedId;
}

/**
 * Moves one partition to a subscriber that has at least two partitions fewer than the current owner. The
 * owners with the most partitions are tried first. Returns false if there is no such move.
 */
function moveOnePartition(
  assignments: Assignments,
  getSubscribers: (topicId: string) => readonly Subscriber[],
): boolean {
  const receivers = new Map<string, string>();
  for (const [, partitions] of [...assignments].toSorted(([, a], [, b]) => b.size - a.size)) {
    for (const key of [...partitions].reverse()) {
      const topicId = topicIdFromKey(key);
      const receiver = receivers.get(topicId) ?? findLeastLoaded(assignments, getSubscribers(topicId));
      receivers.set(topicId, receiver);
      const receiverPartitions = assignments.get(receiver);
      if (receiverPartitions === undefined || partitions.size - receiverPartitions.size < 2) continue;
      partitions.delete(key);
      receiverPartitions.add(key);
      return true;
    }
  }
  return false;
}
