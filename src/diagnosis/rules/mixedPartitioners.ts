/**
 * Reports clients that put the same key in different partitions. Two known hash functions must explain every
 * sampled key, so explicit partitions, round robin and a changed partition count are not reported.
 */
import { BoundedMap } from '../../base/boundedMap.ts';
import type { Localizer } from '../../base/localizer.ts';
import type { ClientFamily } from '../clientFamily.ts';
import type { ClusterState, TopicState } from '../clusterState.ts';
import { type HashName, hashKey, hashNames, type KeyHashes } from '../keyHashes.ts';
import { getTopicKey, MessageSampler, type Sample, sampleLifetimeMs } from '../messageSampler.ts';
import type { Check, Problem, Rule } from '../rule.ts';

interface HashUse {
  readonly hash: HashName;
  readonly clientId: string | undefined;
  readonly partition: number;
  readonly offset: number;
}

interface Evidence {
  /** The number of sampled keys that are in two partitions. */
  readonly keyCount: number;
  /** Two messages with the same key. The second one has the less common hash function. */
  readonly uses: readonly [HashUse, HashUse];
}

/** The latest message with one key in one partition. */
interface Placement extends Pick<Sample, 'partition' | 'offset' | 'at' | 'publisher'> {
  readonly keyId: string;
  readonly hashes: KeyHashes;
}

interface TopicPlacements {
  readonly topic: TopicState;
  readonly placements: BoundedMap<string, Placement>;
}

const maxTopics = 100;
const maxPlacementsPerTopic = 500;
const maxKeyBytes = 256;
/** A hash function predicts one partition in `partitionCount` by chance. Each must beat these odds. */
const minOdds = 2_000;
/** A client has changed its partitioner after this many keys with the other hash function. */
const minKeysAfterChange = 3;

const hashPairs = hashNames.flatMap((first, index) =>
  hashNames.slice(index + 1).map((second) => [first, second] as const),
);

class PartitionerCheck implements Check<Evidence> {
  readonly #sampler = new MessageSampler();
  readonly #topics = new BoundedMap<string, TopicPlacements>(maxTopics);
  #problems: readonly Problem<Evidence>[] = [];

  evaluate(state: ClusterState): readonly Problem<Evidence>[] {
    const topics = state.topics.filter(({ partitionCount }) => partitionCount > 1);
    const partitionCounts = new Map(topics.map((topic) => [getTopicKey(topic), topic.partitionCount]));
    for (const [id, { topic }] of this.#topics)
      if (partitionCounts.get(id) !== topic.partitionCount) this.#topics.delete(id);
    const samples = this.#sampler.read(state, topics);
    for (const sample of samples) this.#add(sample);
    // Other topics cannot have a new problem.
    const names = new Set([
      ...this.#problems.map(({ key }) => key),
      ...samples.map(({ topic }) => topic.name),
    ]);
    this.#problems = [...this.#topics.values()].flatMap(({ topic, placements }) => {
      if (!names.has(topic.name)) return [];
      const recent = [...placements.values()].filter(({ at }) => state.now - at < sampleLifetimeMs);
      return findConflict(topic, recent) ?? [];
    });
    return this.#problems;
  }

  #add({ topic, key, partition, offset, at, publisher }: Sample): void {
    // librdkafka assigns an empty key to a random partition.
    if (key === null || key.length === 0 || key.length > maxKeyBytes) return;
    const hashes = hashKey(key);
    const keyId = `${hashes.murmur2} ${hashes.CRC32}`;
    this.#topics
      .getOrCreate(getTopicKey(topic), () => ({ topic, placements: new BoundedMap(maxPlacementsPerTopic) }))
      .placements.set(`${keyId} ${partition}`, { keyId, hashes, partition, offset, at, publisher });
  }
}

function findConflict(topic: TopicState, placements: readonly Placement[]): Problem<Evidence> | undefined {
  const { name, partitionCount } = topic;
  const fits = (placement: Placement, hash: HashName) =>
    placement.hashes[hash] % partitionCount === placement.partition;
  for (const [firstHash, secondHash] of hashPairs) {
    if (!placements.every((placement) => fits(placement, firstHash) || fits(placement, secondHash))) continue;
    const onlyFirst = placements.filter((placement) => !fits(placement, secondHash));
    const onlySecond = placements.filter((placement) => !fits(placement, firstHash));
    if (partitionCount ** Math.min(onlyFirst.length, onlySecond.length) < minOdds) continue;
    if (isReplaced(onlyFirst, onlySecond) || isReplaced(onlySecond, onlyFirst)) continue;
    const firstByKey = new Map(onlyFirst.map((placement) => [placement.keyId, placement]));
    const duplicates = onlySecond.filter(({ keyId }) => firstByKey.has(keyId));
    const second = duplicates.at(-1);
    const first = second && firstByKey.get(second.keyId);
    if (first === undefined || second === undefined) continue;
    return {
      key: name,
      subject: { role: 'producer', topic: name, ...second.publisher },
      evidence: { keyCount: duplicates.length, uses: [toUse(first, firstHash), toUse(second, secondHash)] },
    };
  }
  return undefined;
}

/** Returns true if the last client that used one hash function now uses the other one. */
function isReplaced(old: readonly Placement[], current: readonly Placement[]): boolean {
  const last = old.reduce((a, b) => (b.at > a.at ? b : a));
  if (last.publisher === undefined) return false;
  const { clientId, family } = last.publisher;
  const later = current.filter(
    ({ at, publisher }) => at > last.at && publisher?.clientId === clientId && publisher.family === family,
  );
  return later.length >= minKeysAfterChange;
}

function toUse({ publisher, partition, offset }: Placement, hash: HashName): HashUse {
  return { hash, clientId: publisher?.clientId, partition, offset };
}

function describeUse({ hash, clientId, partition, offset }: HashUse, l10n: Localizer): string {
  return clientId === undefined
    ? l10n.t('One client uses {0} (partition {1}, offset {2}).', hash, partition, offset)
    : l10n.t('Client {0} uses {1} (partition {2}, offset {3}).', clientId, hash, partition, offset);
}

/** Recommends murmur2, because every library offers it. */
function describeFix(hash: HashName, family: ClientFamily | undefined, l10n: Localizer): string {
  if (family === 'java') return l10n.t('Remove partitioner.class, so that all producers use murmur2.');
  if (family === 'kafkajs')
    return l10n.t(
      'Set createPartitioner to Partitioners.DefaultPartitioner, so that all producers use murmur2.',
    );
  return family === 'go' || (family !== 'librdkafka' && hash === 'FNV-1a')
    ? l10n.t(
        'Use murmur2 in all producers: Murmur2Balancer in kafka-go, the default in franz-go, or a custom partitioner in Sarama.',
      )
    : l10n.t('Use murmur2 in all producers. In clients based on librdkafka, set partitioner=murmur2_random.');
}

export const mixedPartitioners: Rule<Evidence> = {
  id: 'mixed-partitioners',
  description: 'Clients put the same key in different partitions.',
  severity: 'warning',
  needsActivity: false,
  createCheck: () => new PartitionerCheck(),
  explain: ({ subject, evidence: { keyCount, uses } }, l10n) => ({
    label: l10n.t('mixed partitioners'),
    message: [
      l10n.t(
        'Topic {0} has the same key in two partitions, so its messages can be read out of order. Affected keys in the sample: {1}.',
        subject.topic ?? '',
        keyCount,
      ),
      ...uses.map((use) => describeUse(use, l10n)),
    ].join(' '),
    fix: describeFix(uses[1].hash, subject.family, l10n),
  }),
};
