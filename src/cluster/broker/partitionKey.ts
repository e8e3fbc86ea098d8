/** Builds the map key of a partition from its topic ID and index. */

/**
 * Recently built keys, by topic ID. With this cache, the replicas, disks and fetchers of a partition all use
 * one string instead of eight copies.
 */
const keyCache = new Map<string, Map<number, string>>();
/** The cache is cleared when it reaches this size. */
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
  // `join` creates a flat string. V8 would store the result of a template literal as a tree of fragments,
  // which wastes memory for thousands of keys.
  const key = [topicId, partition].join(':');
  if (topicKeys === undefined) keyCache.set(topicId, new Map([[partition, key]]));
  else topicKeys.set(partition, key);
  cachedKeyCount += 1;
  return key;
}
