/**
 * Kafka's assignor `range`: the partitions of each topic are shared out for themselves, in ranges, so that
 * members who read several topics have partitions of the same numbers.
 */
import { partitionKey } from '../../partitionKey.ts';
import { type AssignableTopic, type Assignor, readersByTopic, type Subscriber } from './assignor.ts';

export const assignRanges: Assignor = (subscribers) => {
  const assigned = new Map(subscribers.map(({ memberId }) => [memberId, new Set<string>()]));
  for (const [topic, readers] of readersByTopic(subscribers)) {
    for (const [memberId, partitions] of shareOut(topic, readers)) {
      for (const index of partitions) assigned.get(memberId)?.add(partitionKey(topic.id, index));
    }
  }
  return assigned;
};

/** Everybody gets the same number, some get one more: who had more before, then who stands first. */
function shareOut(
  { id, partitions: count }: AssignableTopic,
  readers: readonly Subscriber[],
): ReadonlyMap<string, readonly number[]> {
  const all = Array.from({ length: count }, (_, index) => index);
  const quota = Math.floor(count / readers.length);
  let larger = count % readers.length;
  const shares = new Map<string, number[]>();
  for (const { memberId, before } of readers) {
    const had = all.filter((index) => before.has(partitionKey(id, index)));
    const keepsOneMore = had.length > quota && larger > 0;
    if (keepsOneMore) larger -= 1;
    shares.set(memberId, had.slice(0, quota + (keepsOneMore ? 1 : 0)));
  }
  const kept = new Set([...shares.values()].flat());
  const free = all.filter((index) => !kept.has(index));
  for (const share of shares.values()) {
    if (share.length > quota) continue;
    const size = quota + (larger > 0 ? 1 : 0);
    if (larger > 0) larger -= 1;
    share.push(...free.splice(0, size - share.length));
  }
  return shares;
}
