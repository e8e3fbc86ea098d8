/**
 * Kafka's `simple` assignor, the only assignor for share groups. Every partition gets a member and every
 * member gets a partition. If there are more members than partitions, several members get the same partition.
 * The assignor minimizes partition movement.
 */
import { partitionKey } from '../../partitionKey.ts';
import { type Assignor, type Subscriber, subscribersByTopic } from '../consumer/assignor.ts';

export const simpleAssignorName = 'simple';

export const simpleAssignor: Assignor = (subscribers) => {
  const assigned = new Map(subscribers.map(({ memberId }) => [memberId, new Set<string>()]));
  // Topics with the same subscribers are distributed together.
  const bySubscribers = new Map<
    string,
    { readonly members: readonly Subscriber[]; readonly partitions: string[] }
  >();
  for (const [topic, members] of subscribersByTopic(subscribers)) {
    const key = JSON.stringify(members.map(({ memberId }) => memberId));
    const group = bySubscribers.get(key) ?? { members, partitions: [] };
    bySubscribers.set(key, group);
    for (let index = 0; index < topic.partitions; index += 1)
      group.partitions.push(partitionKey(topic.id, index));
  }
  for (const { members, partitions } of bySubscribers.values()) {
    for (const [memberId, assignment] of distribute(members, partitions)) {
      for (const partition of assignment) assigned.get(memberId)?.add(partition);
    }
  }
  return assigned;
};

function distribute(
  members: readonly Subscriber[],
  partitions: readonly string[],
): ReadonlyMap<string, ReadonlySet<string>> {
  const assignments = new Map(members.map(({ memberId }) => [memberId, new Set<string>()]));
  if (partitions.length === 0) return assignments;
  const membersPerPartition = Math.ceil(members.length / partitions.length);
  const maxPerMember = Math.ceil((membersPerPartition * partitions.length) / members.length);
  const openSlots = new Map(partitions.map((partition) => [partition, membersPerPartition]));
  const assign = (partition: string, assignment: Set<string>): void => {
    assignment.add(partition);
    openSlots.set(partition, (openSlots.get(partition) ?? 0) - 1);
  };
  // First, each member keeps partitions from its previous assignment. It keeps at most the average number per
  // member, rounded down, so that enough are left for the other members. The remaining partitions are
  // assigned below.
  const maxRetained = Math.max(1, Math.floor((membersPerPartition * partitions.length) / members.length));
  for (const { memberId, previousTarget } of members) {
    const assignment = assignments.get(memberId) ?? new Set();
    for (const partition of partitions) {
      const canRetain =
        previousTarget.has(partition) && assignment.size < maxRetained && (openSlots.get(partition) ?? 0) > 0;
      if (canRetain) assign(partition, assignment);
    }
  }
  for (const partition of partitions) {
    while ((openSlots.get(partition) ?? 0) > 0) {
      const candidates = members
        .map(({ memberId, previousTarget }) => ({
          share: assignments.get(memberId) ?? new Set<string>(),
          previousTarget,
        }))
        .filter(({ share: assignment }) => !assignment.has(partition));
      const minSize = Math.min(...candidates.map(({ share: assignment }) => assignment.size));
      const leastLoaded = candidates.filter(
        ({ share: assignment }) => assignment.size === minSize && minSize < maxPerMember,
      );
      const next = leastLoaded.find(({ previousTarget }) => previousTarget.has(partition)) ?? leastLoaded[0];
      if (next === undefined) break;
      assign(partition, next.share);
    }
  }
  return assignments;
}
