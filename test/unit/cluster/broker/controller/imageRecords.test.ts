/**
 * Tests that a metadata image survives a round trip through records, and that `diffImages` reports every
 * change.
 */
import assert from 'node:assert/strict';
import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import { diffImages } from '../../../../../src/cluster/broker/controller/diffImages.ts';
import { imageRecords } from '../../../../../src/cluster/broker/controller/imageRecords.ts';
import {
  brokerResource,
  MetadataImage,
  topicResource,
} from '../../../../../src/cluster/broker/controller/metadataImage.ts';
import {
  decodeMetadataRecord,
  encodeMetadataRecord,
  type MetadataRecord,
} from '../../../../../src/cluster/broker/controller/metadataRecord.ts';
import { scaleRuns } from '../../../../shortRun.ts';
import { registration } from './controllerState.ts';

/** The value sets are small, so that the same entities are created, changed, removed and created again. */
const brokerIds = fc.integer({ min: 1, max: 3 });
const firstIds = ['AAAAAAAAAAAAAAAAAAAAAg', 'AAAAAAAAAAAAAAAAAAAAAw'];
/** Separate IDs for later topics, because a topic ID is never reused. */
const laterIds = ['AAAAAAAAAAAAAAAAAAAABA', 'AAAAAAAAAAAAAAAAAAAABQ'];
const topicIds = fc.constantFrom(...firstIds, ...laterIds);
const topicNames = fc.constantFrom('orders', 'payments', 'a:b');
const replicas = fc.uniqueArray(brokerIds, { minLength: 1 });
const small = fc.nat(5);

type Value<Type extends MetadataRecord['type']> = Extract<MetadataRecord, { type: Type }>['value'];

function recordArbitrary<Type extends MetadataRecord['type']>(
  type: Type,
  value: fc.Arbitrary<Value<Type>>,
): fc.Arbitrary<MetadataRecord> {
  return value.map((fields) => ({ type, value: fields }) as MetadataRecord);
}

const records: fc.Arbitrary<MetadataRecord> = fc.oneof(
  recordArbitrary(
    'FeatureLevel',
    fc.record({ name: fc.constantFrom('metadata.version', 'group.version'), featureLevel: small }),
  ),
  fc
    .record({
      id: brokerIds,
      brokerEpoch: small,
      rack: fc.option(fc.constant('rack a')),
      fenced: fc.boolean(),
      inControlledShutdown: fc.boolean(),
      incarnationId: topicIds,
    })
    .map(({ id, ...change }) => registration(id, change)),
  recordArbitrary('UnregisterBroker', fc.record({ brokerId: brokerIds, brokerEpoch: small })),
  recordArbitrary(
    'BrokerRegistrationChange',
    fc.record({
      brokerId: brokerIds,
      brokerEpoch: small,
      fenced: fc.integer({ min: -1, max: 1 }),
      inControlledShutdown: fc.integer({ min: 0, max: 1 }),
      logDirs: fc.constant([]),
      cordonedLogDirs: fc.constant(null),
    }),
  ),
  recordArbitrary('RemoveTopic', fc.record({ topicId: topicIds })),
  recordArbitrary(
    'AccessControlEntry',
    fc.record({
      id: topicIds,
      resourceType: small,
      resourceName: topicNames,
      patternType: fc.constantFrom(3, 4),
      principal: fc.constant('User:anna'),
      host: fc.constant('*'),
      operation: small,
      permissionType: fc.constantFrom(2, 3),
    }),
  ),
  recordArbitrary(
    'UserScramCredential',
    fc.record({
      name: fc.constantFrom('anna', 'bert'),
      mechanism: fc.constantFrom(1, 2),
      salt: fc.constant(Buffer.from('salt')),
      storedKey: fc.constant(Buffer.from('stored')),
      serverKey: fc.constant(Buffer.from('server')),
      iterations: small,
    }),
  ),
  recordArbitrary(
    'RemoveUserScramCredential',
    fc.record({ name: fc.constantFrom('anna', 'bert'), mechanism: fc.constantFrom(1, 2) }),
  ),
  recordArbitrary(
    'ClientQuota',
    fc.record({
      entity: fc.constantFrom(
        [{ entityType: 'user', entityName: 'anna' }],
        [{ entityType: 'user', entityName: null }],
        [
          { entityType: 'client-id', entityName: 'app' },
          { entityType: 'user', entityName: null },
        ],
      ),
      key: fc.constantFrom('producer_byte_rate', 'consumer_byte_rate'),
      value: small,
      remove: fc.boolean(),
    }),
  ),
  recordArbitrary('RemoveAccessControlEntry', fc.record({ id: topicIds })),
  recordArbitrary(
    'PartitionChange',
    fc.record({
      partitionId: fc.nat(2),
      topicId: topicIds,
      isr: fc.option(replicas),
      leader: fc.constantFrom(-2, -1, 1, 2, 3),
      replicas: fc.option(replicas),
      removingReplicas: fc.option(replicas),
      addingReplicas: fc.option(replicas),
      leaderRecoveryState: fc.constantFrom(-1, 0, 1),
      directories: fc.constant(null),
      eligibleLeaderReplicas: fc.option(replicas),
      lastKnownElr: fc.option(replicas),
    }),
  ),
  recordArbitrary(
    'Config',
    fc.record({
      resourceType: fc.constantFrom(topicResource, brokerResource),
      resourceName: fc.oneof(topicNames, fc.constantFrom('', '1')),
      name: fc.constantFrom('retention.ms', 'segment.bytes'),
      value: fc.option(fc.constantFrom('1', '2')),
    }),
  ),
  recordArbitrary('ClearElr', fc.record({ topicName: fc.oneof(topicNames, fc.constant('')) })),
  recordArbitrary(
    'ProducerIds',
    fc.record({ brokerId: brokerIds, brokerEpoch: small, nextProducerId: fc.nat(100_000) }),
  ),
);

interface NewTopic {
  readonly name: string;
  readonly topicId: string;
  readonly partitions: readonly (readonly number[])[];
}

type HistoryStep = { readonly record: MetadataRecord } | { readonly topic: NewTopic };

/**
 * Generates a history. A topic is created together with its partitions, unless its name or ID is in use.
 * @param ids The IDs for new topics.
 */
function stepsWith(ids: readonly string[]): fc.Arbitrary<HistoryStep[]> {
  const topics = fc.record({
    name: topicNames,
    topicId: fc.constantFrom(...ids),
    partitions: fc.array(replicas, { minLength: 1 }),
  });
  return fc.array(
    fc.oneof(
      { weight: 4, arbitrary: records.map((record) => ({ record })) },
      { weight: 1, arbitrary: topics.map((topic) => ({ topic })) },
    ),
    { maxLength: 60, size: 'max' },
  );
}

const steps = stepsWith(firstIds);
const laterSteps = stepsWith(laterIds);

function replay(image: MetadataImage, history: readonly HistoryStep[]): MetadataImage {
  for (const step of history) {
    if ('record' in step) image.replay(step.record, image.offset + 1);
    else addTopic(image, step.topic);
  }
  return image;
}

function addTopic(image: MetadataImage, { name, topicId, partitions }: NewTopic): void {
  if (image.topicsByName.has(name) || image.topicsById.has(topicId)) return;
  image.replay({ type: 'Topic', value: { name, topicId } }, image.offset + 1);
  partitions.forEach((placed, partitionId) => {
    const value: Value<'Partition'> = {
      partitionId,
      topicId,
      replicas: placed,
      isr: placed,
      removingReplicas: [],
      addingReplicas: [],
      leader: placed[0] ?? -1,
      leaderRecoveryState: 0,
      leaderEpoch: 0,
      partitionEpoch: 0,
      directories: [],
      eligibleLeaderReplicas: null,
      lastKnownElr: null,
    };
    image.replay({ type: 'Partition', value }, image.offset + 1);
  });
}

/** Returns the records of an image after encoding and decoding them, as in a snapshot. */
function toSnapshotRecords(image: MetadataImage): MetadataRecord[] {
  return [...imageRecords(image)].map((record) => decodeMetadataRecord(encodeMetadataRecord(record)));
}

/** Returns the complete contents of an image, including iteration order. */
function getContents(image: MetadataImage): unknown {
  const { brokers, topicsById, topicsByName, featureLevels, nextProducerId, offset } = image;
  const configs = [...image.allConfigs()].map(({ values, ...resource }) => ({
    ...resource,
    values: [...values],
  }));
  return {
    brokers: [...brokers],
    topicsById: [...topicsById],
    topicsByName: [...topicsByName],
    featureLevels: [...featureLevels],
    configs,
    acls: [...image.acls.all()].map((acl) => ({ ...acl })),
    users: [...image.scramUsers.all()].map((user) => ({ ...user })),
    quotas: [...image.quotas.records()].map((quota) => JSON.stringify(quota)),
    nextProducerId,
    offset,
  };
}

describe('imageRecords', () => {
  it('restores the same image for any history and any target image', async () => {
    await fc.assert(
      fc.property(steps, steps, (history, other) => {
        const image = replay(new MetadataImage(), history);
        const loaded = replay(new MetadataImage(), other);
        loaded.load(toSnapshotRecords(image), image.offset);
        assert.deepEqual(getContents(loaded), getContents(image));
      }),
      { numRuns: scaleRuns(300) },
    );
  });

  it('emits one record per entity, regardless of the length of the history', () => {
    const image = new MetadataImage();
    addTopic(image, { name: 'orders', topicId: 'AAAAAAAAAAAAAAAAAAAAAg', partitions: [[1], [2]] });
    for (let round = 0; round < 100; round++) {
      image.replay(
        registration(1, { brokerEpoch: round, incarnationId: firstIds[0] as string }),
        image.offset + 1,
      );
      addTopic(image, { name: 'brief', topicId: 'AAAAAAAAAAAAAAAAAAAAAw', partitions: [[1]] });
      image.replay({ type: 'RemoveTopic', value: { topicId: 'AAAAAAAAAAAAAAAAAAAAAw' } }, image.offset + 1);
    }
    const types = toSnapshotRecords(image).map(({ type }) => type);
    assert.deepEqual(types, ['RegisterBroker', 'Topic', 'Partition', 'Partition', 'ProducerIds']);
  });

  it('shares no mutable state with the source image', async () => {
    await fc.assert(
      fc.property(steps, steps, (history, more) => {
        const image = replay(new MetadataImage(), history);
        const loaded = new MetadataImage();
        loaded.load([...imageRecords(image)], image.offset);
        const before = getContents(loaded);
        replay(image, more);
        assert.deepEqual(getContents(loaded), before);
      }),
    );
  });
});

describe('diffImages', () => {
  it('reports every deleted topic and every changed partition, broker and config', async () => {
    await fc.assert(
      fc.property(steps, laterSteps, (history, more) => {
        const before = replay(new MetadataImage(), history);
        const after = replay(before.clone(), more);
        const changes = new Set([...diffImages(before, after)].map(formatChange));
        for (const topic of before.topicsById.values()) {
          assert.equal(changes.has(`gone ${topic.id}`), !after.topicsById.has(topic.id));
        }
        for (const topic of after.topicsById.values()) {
          topic.partitions.forEach((partition, index) => {
            const previous = before.topicsById.get(topic.id)?.partitions[index];
            const isSame = JSON.stringify(previous) === JSON.stringify(partition);
            if (!isSame) assert.ok(changes.has(`partition ${topic.id} ${index}`), `${topic.name}-${index}`);
          });
        }
        for (const id of [1, 2, 3]) {
          const [old, now] = [before, after].map(({ brokers }) => brokers.get(id));
          assert.equal(changes.has(`broker ${id}`), !isDeepStrictEqual(old, now));
        }
        for (const { resourceType, resourceName } of [...before.allConfigs(), ...after.allConfigs()]) {
          const [old, now] = [before, after].map((image) => image.getConfigs(resourceType, resourceName));
          const isReported = changes.has(`config ${resourceType}:${resourceName}`);
          assert.equal(isReported, !isDeepStrictEqual(old, now), resourceName);
        }
      }),
    );
  });

  it('reports nothing for equal images', () => {
    const image = new MetadataImage();
    addTopic(image, { name: 'orders', topicId: 'AAAAAAAAAAAAAAAAAAAAAg', partitions: [[1], [2]] });
    assert.deepEqual([...diffImages(image, image.clone())], []);
  });

  it('reports a recreated topic as a deletion followed by a creation', () => {
    const before = new MetadataImage();
    addTopic(before, { name: 'orders', topicId: 'AAAAAAAAAAAAAAAAAAAAAg', partitions: [[1]] });
    const after = new MetadataImage();
    addTopic(after, { name: 'orders', topicId: 'AAAAAAAAAAAAAAAAAAAAAw', partitions: [[1]] });
    assert.deepEqual([...diffImages(before, after)].map(formatChange), [
      'gone AAAAAAAAAAAAAAAAAAAAAg',
      'partition AAAAAAAAAAAAAAAAAAAAAw 0',
    ]);
  });

  it('reports config changes of an existing topic', () => {
    const before = new MetadataImage();
    addTopic(before, { name: 'orders', topicId: 'AAAAAAAAAAAAAAAAAAAAAg', partitions: [[1]] });
    const after = before.clone();
    const config = { resourceType: topicResource, resourceName: 'orders', name: 'retention.ms', value: '1' };
    after.replay({ type: 'Config', value: config }, after.offset + 1);
    assert.deepEqual([...diffImages(before, after)].map(formatChange), ['config 2:orders']);
  });
});

function formatChange(
  change: ReturnType<typeof diffImages> extends Iterable<infer Change> ? Change : never,
): string {
  switch (change.type) {
    case 'topicRemoved':
      return `gone ${change.topic.id}`;
    case 'partition':
      return `partition ${change.topic.id} ${change.partition}`;
    case 'config':
      return `config ${change.resourceType}:${change.resourceName}`;
    case 'broker':
      return `broker ${change.id}`;
    case 'topics':
    case 'other':
      return change.type;
  }
}
