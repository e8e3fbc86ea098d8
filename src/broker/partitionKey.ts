/** A partition as the key of a map, by the id of its topic. */

/**
 * The latest keys, by topic: the replicas of a partition, their disks and whoever fetches from them ask for
 * the same one in turn, and then keep one string instead of eight.
 */
const latest = new Map<string, Map<number, string>>();
/** Once there are more, sharing begins anew. */
const mostRemembered = 20_000;
let remembered = 0;

export function partitionKey(topicId: string, partition: number): string {
  let ofTopic = latest.get(topicId);
  const known = ofTopic?.get(partition);
  if (known !== undefined) return known;
  if (remembered === mostRemembered) {
    latest.clear();
    remembered = 0;
    ofTopic = undefined;
  }
  // Joined, since a template would leave a tree of pieces behind each of thousands of keys for as long as
  // they live.
  const key = [topicId, partition].join(':');
  if (ofTopic === undefined) latest.set(topicId, new Map([[partition, key]]));
  else ofTopic.set(partition, key);
  remembered += 1;
  return key;
}
