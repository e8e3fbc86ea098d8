/** Administration of topics, partitions and configs with KafkaJS, with valid and invalid requests. */
import assert from 'node:assert/strict';
import kafkajs, { type Admin, type ITopicConfig } from 'kafkajs';
import { bootstrapServers } from '../cluster.ts';
import { cleanUp, errorNames, eventually, expectFailure, unique } from '../support.ts';
import { connectAdmin, createTopic } from './clients.ts';

const topicResource = 2;

describe('KafkaJS admin: topics', () => {
  const clean = cleanUp();

  it('creates a topic with the requested partitions and replicas', async () => {
    const admin = await connectAdmin(clean);
    const topic = unique('conformance.topic');
    assert.equal(
      await admin.createTopics({ topics: [{ topic, numPartitions: 4, replicationFactor: 2 }] }),
      true,
    );
    const { topics } = await admin.fetchTopicMetadata({ topics: [topic] });
    const partitions = [...(topics[0]?.partitions ?? [])].sort((a, b) => a.partitionId - b.partitionId);
    assert.deepEqual(
      partitions.map(({ partitionId }) => partitionId),
      [0, 1, 2, 3],
    );
    for (const partition of partitions) {
      assert.equal(partition.replicas.length, 2);
      assert.deepEqual([...partition.isr].sort(), [...partition.replicas].sort());
      assert.equal(partition.leader, partition.replicas[0], 'the first replica is the initial leader');
    }
    assert.ok((await admin.listTopics()).includes(topic));
  });

  it('reports that a topic already exists', async () => {
    const admin = await connectAdmin(clean);
    const topic = await createTopic(clean);
    assert.equal(await admin.createTopics({ topics: [{ topic }] }), false);
  });

  it('applies an explicit replica assignment', async () => {
    const admin = await connectAdmin(clean);
    const topic = unique('conformance.topic');
    const replicaAssignment = [
      { partition: 0, replicas: [3, 1] },
      { partition: 1, replicas: [2, 3] },
    ];
    await admin.createTopics({ topics: [{ topic, replicaAssignment }] });
    const { topics } = await admin.fetchTopicMetadata({ topics: [topic] });
    const partitions = [...(topics[0]?.partitions ?? [])].sort((a, b) => a.partitionId - b.partitionId);
    assert.deepEqual(
      partitions.map(({ replicas, leader }) => ({ replicas, leader })),
      [
        { replicas: [3, 1], leader: 3 },
        { replicas: [2, 3], leader: 2 },
      ],
    );
  });

  it('creates nothing with validateOnly', async () => {
    const admin = await connectAdmin(clean);
    const topic = unique('conformance.topic');
    await admin.createTopics({ validateOnly: true, waitForLeaders: false, topics: [{ topic }] });
    assert.ok(!(await admin.listTopics()).includes(topic));
  });

  const invalidTopics: readonly (readonly [
    string,
    Omit<ITopicConfig, 'topic'> & { topic?: string },
    string,
  ])[] = [
    ['more replicas than brokers', { numPartitions: 1, replicationFactor: 4 }, 'INVALID_REPLICATION_FACTOR'],
    ['no replica', { numPartitions: 1, replicationFactor: 0 }, 'INVALID_REPLICATION_FACTOR'],
    ['no partition', { numPartitions: 0, replicationFactor: 1 }, 'INVALID_PARTITIONS'],
    ['a space in the name', { topic: 'not legal' }, 'INVALID_TOPIC_EXCEPTION'],
    ['a name of two dots', { topic: '..' }, 'INVALID_TOPIC_EXCEPTION'],
    ['a name of 250 characters', { topic: 'x'.repeat(250) }, 'INVALID_TOPIC_EXCEPTION'],
    ['an unknown setting', { configEntries: [{ name: 'no.such.setting', value: '1' }] }, 'INVALID_CONFIG'],
    [
      'a setting out of range',
      { configEntries: [{ name: 'retention.ms', value: 'soon' }] },
      'INVALID_CONFIG',
    ],
    ['a partition with one broker twice', assignment([[1, 1]]), 'INVALID_REPLICA_ASSIGNMENT'],
    ['a broker that is not there', assignment([[1, 9]]), 'INVALID_REPLICA_ASSIGNMENT'],
  ];
  for (const [description, config, name] of invalidTopics) {
    it(`rejects ${description} with ${name}`, async () => {
      const admin = await connectAdmin(clean);
      const topics = [{ topic: unique('conformance.refused'), ...config }];
      assert.deepEqual(errorNames(await expectFailure(admin.createTopics({ topics }))), [name]);
    });
  }

  it('deletes a topic, and fails to delete it again', async () => {
    const admin = await connectAdmin(clean);
    const topic = await createTopic(clean);
    await admin.deleteTopics({ topics: [topic] });
    await eventually('the deletion', async () =>
      !(await admin.listTopics()).includes(topic) ? true : undefined,
    );
    const adminWithoutRetries = new kafkajs.Kafka({
      brokers: [...bootstrapServers()],
      logLevel: kafkajs.logLevel.NOTHING,
      retry: { retries: 0 },
    }).admin();
    clean.defer(() => adminWithoutRetries.disconnect());
    const failure = await expectFailure(adminWithoutRetries.deleteTopics({ topics: [topic] }));
    assert.ok(errorNames(failure).includes('UNKNOWN_TOPIC_OR_PARTITION'), String(errorNames(failure)));
  });

  it('increases the partition count, but does not decrease it', async () => {
    const admin = await connectAdmin(clean);
    const topic = await createTopic(clean, 1);
    await admin.createPartitions({ topicPartitions: [{ topic, count: 3 }] });
    assert.equal((await waitForPartitions(admin, topic, 3)).length, 3);
    for (const count of [3, 2]) {
      const failure = await expectFailure(admin.createPartitions({ topicPartitions: [{ topic, count }] }));
      assert.ok(errorNames(failure).includes('INVALID_PARTITIONS'), String(errorNames(failure)));
    }
  });

  it('adds partitions with an explicit assignment', async () => {
    const admin = await connectAdmin(clean);
    const topic = await createTopic(clean, 1);
    const assignments = [
      [3, 1, 2],
      [2, 3, 1],
    ];
    await admin.createPartitions({ topicPartitions: [{ topic, count: 3, assignments }] });
    const partitions = await waitForPartitions(admin, topic, 3);
    assert.deepEqual(
      partitions.slice(1).map(({ replicas }) => replicas),
      assignments,
    );
  });
});

describe('KafkaJS admin: cluster and configurations', () => {
  const clean = cleanUp();

  it('describes every broker with its own port, and the controller', async () => {
    const admin = await connectAdmin(clean);
    const cluster = await admin.describeCluster();
    const brokers = [...cluster.brokers].sort((a, b) => a.nodeId - b.nodeId);
    assert.deepEqual(
      brokers.map(({ host, port }) => `${host}:${port}`),
      bootstrapServers(),
    );
    assert.ok(brokers.some(({ nodeId }) => nodeId === cluster.controller));
    assert.match(cluster.clusterId, /^[A-Za-z0-9_-]{22}$/);
  });

  it('describes the overrides and defaults of a topic with their sources', async () => {
    const admin = await connectAdmin(clean);
    const topic = unique('conformance.topic');
    const configEntries = [
      { name: 'retention.ms', value: '60000' },
      { name: 'cleanup.policy', value: 'compact' },
    ];
    await admin.createTopics({ topics: [{ topic, configEntries }] });
    const entries = await describe(admin, topic);
    const byName = Object.fromEntries(entries.map((entry) => [entry.configName, entry]));
    assert.equal(byName['retention.ms']?.configValue, '60000');
    assert.equal(byName['retention.ms']?.configSource, 1, 'set on the topic');
    assert.equal(byName['cleanup.policy']?.configValue, 'compact');
    assert.equal(byName['max.message.bytes']?.configValue, '1048588');
    assert.equal(byName['max.message.bytes']?.configSource, 5, 'a default');
    assert.equal(byName['min.insync.replicas']?.configValue, '1');
    assert.equal(byName['delete.retention.ms']?.configValue, '86400000');
    assert.equal(byName['compression.type']?.configValue, 'producer');
    assert.equal(byName['message.timestamp.type']?.configValue, 'CreateTime');
  });

  it('describes a single config by name', async () => {
    const admin = await connectAdmin(clean);
    const topic = await createTopic(clean);
    const resources = [{ type: topicResource, name: topic, configNames: ['retention.ms'] }];
    const described = await admin.describeConfigs({ includeSynonyms: false, resources });
    const entries = described.resources[0]?.configEntries ?? [];
    assert.deepEqual(
      entries.map(({ configName, configValue }) => ({ configName, configValue })),
      [{ configName: 'retention.ms', configValue: '604800000' }],
    );
  });

  it('replaces all overrides with AlterConfigs, and changes nothing if a value is invalid', async () => {
    const admin = await connectAdmin(clean);
    const topic = await createTopic(clean);
    const alter = (name: string, value: string): Promise<unknown> => {
      const resources = [{ type: topicResource, name: topic, configEntries: [{ name, value }] }];
      return admin.alterConfigs({ validateOnly: false, resources });
    };
    const listOverrides = async (): Promise<readonly (readonly [string, string])[]> =>
      (await describe(admin, topic))
        .filter(({ configSource }) => Number(configSource) === 1)
        .map(({ configName, configValue }) => [configName, configValue]);
    const waitForConfig = (name: string, value: string): Promise<unknown> =>
      eventually(`${name}=${value}`, async () =>
        (await listOverrides())[0]?.join('=') === `${name}=${value}` ? true : undefined,
      );
    await alter('retention.ms', '60000');
    await waitForConfig('retention.ms', '60000');
    await alter('segment.ms', '70000');
    await waitForConfig('segment.ms', '70000');
    assert.deepEqual(errorNames(await expectFailure(alter('segment.ms', 'soon'))), ['INVALID_CONFIG']);
    assert.deepEqual(await listOverrides(), [['segment.ms', '70000']]);
  });

  async function describe(admin: Admin, topic: string) {
    const resources = [{ type: topicResource, name: topic }];
    const described = await admin.describeConfigs({ includeSynonyms: true, resources });
    return described.resources[0]?.configEntries ?? [];
  }
});

function assignment(replicas: readonly number[][]): Pick<ITopicConfig, 'replicaAssignment'> {
  return { replicaAssignment: replicas.map((brokers, partition) => ({ partition, replicas: brokers })) };
}

async function waitForPartitions(admin: Admin, topic: string, count: number) {
  return eventually(`${count} partitions`, async () => {
    const { topics } = await admin.fetchTopicMetadata({ topics: [topic] });
    const partitions = [...(topics[0]?.partitions ?? [])].sort((a, b) => a.partitionId - b.partitionId);
    return partitions.length === count ? partitions : undefined;
  });
}
