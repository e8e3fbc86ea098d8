/**
 * Kafka's assignor `uniform`, the default: everybody has about as many partitions as the others, whatever the
 * topics, and as few as possible move.
 */
import { partitionKey } from '../../partitionKey.ts';
import { type Assignor, readersByTopic, type Subscriber } from './assignor.ts';
import { topicOf } from './partitions.ts';

/** Member id → its partitions. */
type Shares = ReadonlyMap<string, Set<string>>;

export const assignUniformly: Assignor = (subscribers) => {
  const readers = new Map(
    [...readersByTopic(subscribers)]
      // Who can go to few goes first: the others even it out.
      .toSorted(([, some], [, others]) => some.length - others.length)
      .map(([topic, all]) => [topic.id, { count: topic.partitions, members: all }] as const),
  );
  const shares: Shares = new Map(subscribers.map(({ memberId }) => [memberId, new Set<string>()]));
  const given = new Set<string>();
  for (const { memberId, before, topics } of subscribers) {
    const counts = new Map(topics.map(({ id, partitions }) => [id, partitions]));
    for (const key of before) {
      const topicId = topicOf(key);
      const isThere = Number(key.slice(topicId.length + 1)) < (counts.get(topicId) ?? 0);
      if (!isThere || given.has(key)) continue;
      given.add(key);
      shares.get(memberId)?.add(key);
    }
  }
  for (const [topicId, { count, members }] of readers) {
    for (let index = 0; index < count; index += 1) {
      const key = partitionKey(topicId, index);
      if (!given.has(key)) shares.get(lightest(shares, members))?.add(key);
    }
  }
  while (moveOne(shares, (topicId) => readers.get(topicId)?.members ?? [])) {
    // Each move makes the shares more alike, so that it comes to an end.
  }
  return shares;
};

function lightest(shares: Shares, members: readonly Subscriber[]): string {
  let best = '';
  let least = Number.POSITIVE_INFINITY;
  for (const { memberId } of members) {
    const size = shares.get(memberId)?.size ?? 0;
    if (size >= least) continue;
    best = memberId;
    least = size;
  }
  return best;
}

/** Takes a partition from whoever has the most and can give to one who has at least two fewer. */
function moveOne(shares: Shares, readersOf: (topicId: string) => readonly Subscriber[]): boolean {
  const receivers = new Map<string, string>();
  for (const [, share] of [...shares].toSorted(([, some], [, others]) => others.size - some.size)) {
    for (const key of [...share].reverse()) {
      const topicId = topicOf(key);
      const receiver = receivers.get(topicId) ?? lightest(shares, readersOf(topicId));
      receivers.set(topicId, receiver);
      const taking = shares.get(receiver);
      if (taking === undefined || share.size - taking.size < 2) continue;
      share.delete(key);
      taking.add(key);
      return true;
    }
  }
  return false;
}
