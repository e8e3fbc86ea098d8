/**
 * Reports clients that put the same key in different partitions of one topic, or of the inputs of a join. Two
 * known hash functions must explain every sampled key, so explicit partitions, round robin and a changed
 * partition count are not reported.
 */
import { BoundedMap } from '../../../base/collections/boundedMap.ts';
import type { Localizer } from '../../../base/localizer.ts';
import type { ClientFamily } from '../clientFamily.ts';
import type { ClusterState, TopicState } from '../clusterState.ts';
import { type JoinInputs, listJoinInputs } from '../consumers/joinInputs.ts';
import { type HashName, hashKey, hashNames, type KeyHashes } from '../keyHashes.ts';
import { findLibraryTerm } from '../libraryTerms.ts';
import { getTopicKey, MessageSampler, type Sample, sampleLifetimeMs } from '../messageSampler.ts';
import type { Check, Problem, Rule, Subject } from '../rule.ts';

interface HashUse {
  readonly hash: HashName;
  readonly clientId: string | undefined;
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
}

interface Evidence {
  /** The number of sampled keys that are in two partitions. */
  readonly keyCount: number;
  /** Two messages with the same key. The second one has the less common hash function. */
  readonly uses: readonly [HashUse, HashUse];
  /** The group that reads both topics, if the messages are in different topics. */
  readonly joinGroupId?: string;
}

/** The latest message with one key in one partition. */
interface Placement extends Pick<Sample, 'partition' | 'offset' | 'at' | 'publisher'> {
  readonly topic: string;
  readonly keyId: string;
  readonly hashes: KeyHashes;
}

interface TopicPlacements {
  readonly topic: TopicState;
  readonly placements: BoundedMap<string, Placement>;
}

const maxTopics = 100;
const maxPlacementsPerTopic = 500;
const maxJoins = 20;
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
    this.#problems = [...this.#topics.values()].flatMap((entry) => {
      if (!names.has(entry.topic.name)) return [];
      return findConflict(entry.topic, listRecent(entry, state.now)) ?? [];
    });
    if (this.#topics.size < 2) return this.#problems;
    const joins = listJoinInputs(state).slice(0, maxJoins);
    return [...this.#problems, ...joins.flatMap((join) => this.#checkJoin(join, state.now) ?? [])];
  }

  #checkJoin({ groupId, topics }: JoinInputs, now: number): Problem<Evidence> | undefined {
    if (this.#problems.some(({ key }) => topics.includes(key))) return undefined;
    const [first, second] = [...this.#topics.values()].filter(({ topic }) => topics.includes(topic.name));
    // Kafka Streams itself rejects a join of topics with different partition counts.
    if (first === undefined || first.topic.partitionCount !== second?.topic.partitionCount) return undefined;
    const problem = findConflict(first.topic, [...listRecent(first, now), ...listRecent(second, now)]);
    if (problem === undefined || problem.evidence.uses[0].topic === problem.subject.topic) return undefined;
    const key = `${groupId} ${topics.toSorted().join(' ')}`;
    return { ...problem, key, evidence: { ...problem.evidence, joinGroupId: groupId } };
  }

  #add({ topic, key, partition, offset, at, publisher }: Sample): void {
    // librdkafka assigns an empty key to a random partition.
    if (key === null || key.length === 0 || key.length > maxKeyBytes) return;
    const hashes = hashKey(key);
    const keyId = `${hashes.murmur2} ${hashes.CRC32}`;
    this.#topics
      .getOrCreate(getTopicKey(topic), () => ({ topic, placements: new BoundedMap(maxPlacementsPerTopic) }))
      .placements.set(`${keyId} ${partition}`, {
        topic: topic.name,
        keyId,
        hashes,
        partition,
        offset,
        at,
        publisher,
      });
  }
}

function listRecent({ placements }: TopicPlacements, now: number): readonly Placement[] {
  return [...placements.values()].filter(({ at }) => now - at < sampleLifetimeMs);
}

function findConflict(topic: TopicState, placements: readonly Placement[]): Problem<Evidence> | undefined {
  const { name, partitionCount } = topic;
  const fits = (placement: Placement, hash: HashName) =>
    placement.hashes[hash] % partitionCount === placement.partition;
  // A conflict needs a key in two partitions, which one hash function cannot cause.
  if (placements.every((placement) => fits(placement, 'murmur2'))) return undefined;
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
      subject: { role: 'producer', topic: second.topic, ...second.publisher },
      evidence: { keyCount: duplicates.length, uses: [toUse(first, firstHash), toUse(second, secondHash)] },
    };
  }
  return undefined;
}

/** Returns true if the last client that used one hash function now uses the other one in that topic. */
function isReplaced(old: readonly Placement[], current: readonly Placement[]): boolean {
  const last = old.reduce((a, b) => (b.at > a.at ? b : a));
  if (last.publisher === undefined) return false;
  const { clientId, family } = last.publisher;
  const later = current.filter(
    ({ at, topic, publisher }) =>
      at > last.at && topic === last.topic && publisher?.clientId === clientId && publisher.family === family,
  );
  return later.length >= minKeysAfterChange;
}

function toUse({ publisher, topic, partition, offset }: Placement, hash: HashName): HashUse {
  return { hash, clientId: publisher?.clientId, topic, partition, offset };
}

function describeUse({ hash, clientId, partition, offset }: HashUse, l10n: Localizer): string {
  return clientId === undefined
    ? l10n.t('One client uses {0} (partition {1}, offset {2}).', hash, partition, offset)
    : l10n.t('Client {0} uses {1} (partition {2}, offset {3}).', clientId, hash, partition, offset);
}

function describeConflict({ keyCount, uses, joinGroupId }: Evidence, l10n: Localizer): string {
  if (joinGroupId === undefined)
    return l10n.t(
      'Topic {0} has the same key in two partitions, so its messages can be read out of order. Affected keys in the sample: {1}.',
      uses[0].topic,
      keyCount,
    );
  return l10n.t(
    'Group {0} reads {1} and {2}, which have the same key in different partitions. A join of these topics misses such keys. Affected keys in the sample: {3}.',
    joinGroupId,
    uses[0].topic,
    uses[1].topic,
    keyCount,
  );
}

/** The family that uses each hash function by default, for clients that are not identified. */
const defaultFamilies: Partial<Record<HashName, ClientFamily>> = {
  'FNV-1a': 'go',
  LegacyPartitioner: 'kafkajs',
  'unsigned murmur2': 'platformatic',
};

/** Recommends murmur2, because every library offers it. */
function describeFix(hash: HashName, subject: Subject, l10n: Localizer): string {
  const { family = 'unknown' } = subject;
  if (family === 'java') return l10n.t('Remove partitioner.class, so that all producers use murmur2.');
  if (family === 'python') return l10n.t('Remove the custom partitioner, so that all producers use murmur2.');
  const setting = findLibraryTerm(
    'murmur2',
    family === 'unknown' ? { family: defaultFamilies[hash] } : subject,
  );
  return setting === undefined
    ? l10n.t('Use murmur2 in all producers. In clients based on librdkafka, set partitioner=murmur2_random.')
    : l10n.t('Use murmur2 in all producers. In this client, set {0}.', setting);
}

export const mixedPartitioners: Rule<Evidence> = {
  id: 'mixed-partitioners',
  description: 'Clients put the same key in different partitions.',
  severity: 'warning',
  needsActivity: false,
  createCheck: () => new PartitionerCheck(),
  explain: ({ subject, evidence }, l10n) => ({
    label: l10n.t('mixed partitioners'),
    message: [describeConflict(evidence, l10n), ...evidence.uses.map((use) => describeUse(use, l10n))].join(
      ' ',
    ),
    fix: describeFix(evidence.uses[1].hash, subject, l10n),
  }),
};
