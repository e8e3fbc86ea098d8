/**
 * Detects which hash has placed the keys of a topic. With another hash, a new message is out of order with
 * the earlier messages of its key, and a tombstone does not delete them.
 */
import type { StoredRecord } from '../../../formats/messages/message.ts';
import type { ClusterService } from '../../clusterService.ts';
import { TopicEvidence } from '../topicEvidence.ts';
import {
  hashKey,
  type KeyRouting,
  type PartitionerName,
  partitionerNames,
  partitionForKey,
  toKeyName,
} from './partitioner.ts';

interface KeyPlacement {
  readonly key: Uint8Array;
  readonly partition: number;
}

type SampledMessage = Pick<StoredRecord, 'key' | 'value' | 'partition'>;

/** The limit for the probability that a hash matches the sample by chance. */
const maxChance = 0.01;

/**
 * The messages of applications take precedence. Eddy's own messages decide for a topic that was imported.
 * Never rejects.
 */
export async function detectPartitioner(
  service: ClusterService,
  topic: string,
  partitionCount: number,
  evidence = new TopicEvidence(service),
): Promise<KeyRouting> {
  const { applications, readAll, failure } = await evidence.read(topic);
  const stored = (applications.length > 0 || failure !== undefined ? applications : await readAll()).filter(
    isPlaced,
  );
  const explaining = inferPartitioner(stored, partitionCount);
  let detected = explaining;
  if (detected === undefined && failure === undefined)
    detected = inferPartitioner(await readAll(), partitionCount);
  const partitioner = detected ?? 'murmur2';
  const isUnread = detected === undefined && failure !== undefined;
  const moved = stored.filter(
    ({ key, partition }) => partitionForKey(key, partitionCount, partitioner) !== partition,
  );
  const followsKeys = moved.length > 0 && (await isCompacted(service, topic).catch(() => false));
  const isHashUnknown = moved.length > 0 && explaining === undefined;
  if (!followsKeys) return { partitioner, isUnread, isHashUnknown };
  return {
    partitioner,
    isUnread,
    isHashUnknown,
    keyPartitions: locateKeys(isHashUnknown ? stored : moved, stored),
  };
}

async function isCompacted(service: ClusterService, topic: string): Promise<boolean> {
  const [configs = []] = (await service.admin.describeTopicConfigs([topic])).values.values();
  return configs.some(({ name, value }) => name === 'cleanup.policy' && value?.includes('compact'));
}

/** Returns the partition of each of `keys` that the sample has in exactly one partition. */
function locateKeys(
  keys: readonly KeyPlacement[],
  sample: readonly KeyPlacement[],
): ReadonlyMap<string, number> {
  const located = keys.filter(({ key, partition }) =>
    sample.every((other) => other.partition === partition || Buffer.compare(other.key, key) !== 0),
  );
  return new Map(located.map(({ key, partition }) => [toKeyName(key), partition]));
}

/** A tombstone may be an earlier deletion that missed its key. librdkafka does not hash an empty key. */
function isPlaced<Message extends SampledMessage>(message: Message): message is Message & KeyPlacement {
  return message.value !== null && Boolean(message.key?.length);
}

/** Returns the partitioner that explains the majority of the keys. The more common one wins a tie. */
export function inferPartitioner(
  sample: readonly SampledMessage[],
  partitionCount: number,
): PartitionerName | undefined {
  const placements = new Map<string, KeyPlacement>();
  for (const { key, partition } of sample.filter(isPlaced))
    placements.set(`${partition} ${toKeyName(key)}`, { key, partition });
  const matchCounts = partitionerNames.map(
    (name) =>
      [...placements.values()].filter(
        ({ key, partition }) => partitionForKey(key, partitionCount, name) === partition,
      ).length,
  );
  const matchCount = Math.max(...matchCounts);
  if (matchCount <= placements.size / 2) return undefined;
  if (estimateChance(matchCount, placements.size, partitionCount) > maxChance) return undefined;
  const best = partitionerNames[matchCounts.indexOf(matchCount)];
  if (best === 'murmur2') return best;
  // If the topic has grown, another hash can match by chance. It would move the keys of a Java producer.
  return countEarlierMatches([...placements.values()], partitionCount) < matchCount ? best : undefined;
}

/** Returns the highest number of keys that murmur2 explains with a smaller partition count. */
function countEarlierMatches(placements: readonly KeyPlacement[], partitionCount: number): number {
  const hashed = placements.map(({ key, partition }) => ({ hash: hashKey(key), partition }));
  let maxMatchCount = 0;
  for (let earlierCount = 1; earlierCount < partitionCount; earlierCount++) {
    const matches = hashed.filter(({ hash, partition }) => hash % earlierCount === partition);
    maxMatchCount = Math.max(maxMatchCount, matches.length);
  }
  return maxMatchCount;
}

/** Returns an upper bound for the probability that an unrelated hash matches this many keys. */
function estimateChance(matchCount: number, keyCount: number, partitionCount: number): number {
  let chance = 1;
  for (let index = 0; index < matchCount; index++)
    chance *= (keyCount - index) / (index + 1) / partitionCount;
  return chance;
}
