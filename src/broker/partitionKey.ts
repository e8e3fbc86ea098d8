/** A partition as the key of a map, by the id of its topic. */

/**
 * The latest keys, by topic: the replicas of a partition, their disks and whoever fetches from them ask for
 * the same one in turn, and then keep one string instead of eight.
 */
const keyCache = new Map<string, Map<number, string>>();
/** Once there are more, sharing begins anew. */
const maxCachedKeys = 20_000;
let cachedKeyCount = 0;

export function partitionKey(topicId: string, partition: number): string {
  let topicKeys = keyCache.get(topicId);
  const cached = topicKeys?.get(partition);
  if (cached !== undefined) return cached;
  if (cachedKeyCount === maxCachedKeys) {
    keyCache.clear();
    cachedKeyCount = 0;
    topicKeys = undefined;
  }
  // Joined, since a template would leave a tree of pieces behind each of thousands of keys for as long as
  // they live.
  const key = [topicId, partition].join(':');
  if (topicKeys === undefined) keyCache.set(topicId, new Map([[partition, key]]));
  else topicKeys.set(partition, key);
  cachedKeyCount += 1;
  return key;
}
