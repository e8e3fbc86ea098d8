/**
 * Kafka's assignor `simple`, the only one of share groups: every partition is read by somebody, and every
 * member reads something. Where there are more members than partitions, they share. As few as possible move.
 */
import { partitionKey } from '../../partitionKey.ts';
import { type Assignor, type Subscriber, subscribersByTopic } from '../consumer/assignor.ts';

export const simpleAssignorName = 'simple';

export const assignSimply: Assignor = (subscribers) => {
  const assigned = new Map(subscribers.map(({ memberId }) => [memberId, new Set<string>()]));
  // Topics with the same readers are shared out together.
  const byReaders = new Map<
    string,
    { readonly readers: readonly Subscriber[]; readonly partitions: string[] }
  >();
  for (const [topic, readers] of subscribersByTopic(subscribers)) {
    const key = JSON.stringify(readers.map(({ memberId }) => memberId));
    const group = byReaders.get(key) ?? { readers, partitions: [] };
    byReaders.set(key, group);
    for (let index = 0; index < topic.partitions; index += 1)
      group.partitions.push(partitionKey(topic.id, index));
  }
  for (const { readers, partitions } of byReaders.values()) {
    for (const [memberId, share] of shareOut(readers, partitions)) {
      for (const partition of share) assigned.get(memberId)?.add(partition);
    }
  }
  return assigned;
};

function shareOut(
  readers: readonly Subscriber[],
  partitions: readonly string[],
): ReadonlyMap<string, ReadonlySet<string>> {
  const shares = new Map(readers.map(({ memberId }) => [memberId, new Set<string>()]));
  if (partitions.length === 0) return shares;
  const readersEach = Math.ceil(readers.length / partitions.length);
  const partitionsEach = Math.ceil((readersEach * partitions.length) / readers.length);
  const missing = new Map(partitions.map((partition) => [partition, readersEach]));
  const give = (partition: string, share: Set<string>): void => {
    share.add(partition);
    missing.set(partition, (missing.get(partition) ?? 0) - 1);
  };
  // Who comes first keeps no more than leaves the others as much: what is over is given out below.
  const kept = Math.max(1, Math.floor((readersEach * partitions.length) / readers.length));
  for (const { memberId, previousTarget } of readers) {
    const share = shares.get(memberId) ?? new Set();
    for (const partition of partitions) {
      const mayKeep = previousTarget.has(partition) && share.size < kept && (missing.get(partition) ?? 0) > 0;
      if (mayKeep) give(partition, share);
    }
  }
  for (const partition of partitions) {
    while ((missing.get(partition) ?? 0) > 0) {
      const open = readers
        .map(({ memberId, previousTarget }) => ({
          share: shares.get(memberId) ?? new Set<string>(),
          before: previousTarget,
        }))
        .filter(({ share }) => !share.has(partition));
      const least = Math.min(...open.map(({ share }) => share.size));
      const lightest = open.filter(({ share }) => share.size === least && least < partitionsEach);
      const next = lightest.find(({ previousTarget }) => previousTarget.has(partition)) ?? lightest[0];
      if (next === undefined) break;
      give(partition, next.share);
    }
  }
  return shares;
}
