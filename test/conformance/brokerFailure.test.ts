/**
 * Brokers crash, shut down and restart while clients are running. These tests only run if the test run
 * controls the brokers. The cluster is restored after each test.
 */
import assert from 'node:assert/strict';
import type { IResourceConfigEntry } from 'kafkajs';
import { writeTxnMarkersApi } from '../../src/formats/protocol/messages/writeTxnMarkers.ts';
import { canStopBrokers, killBroker, startBroker, stopBroker } from './cluster.ts';
import {
  collect,
  connectAdmin,
  connectConsumer,
  connectProducer,
  readAll,
  texts,
} from './kafkajs/clients.ts';
import { openAdmin } from './platformatic/clients.ts';
import { alterConfigs, set, topicResource } from './raw/configs.ts';
import { connectRaw, connectTo } from './raw/connection.ts';
import { createRetryingProducer } from './raw/retryingProducer.ts';
import { batchOf, describeTopic, produce } from './raw/topics.ts';
import { restoreCluster, restoreTimeoutMs } from './restoreCluster.ts';
import { type CleanUp, cleanUp, eventually, unique } from './support.ts';

describe('when brokers fail', function () {
  this.timeout(180_000);
  const clean = cleanUp();

  before(function skipUnlessBrokersCanBeStopped() {
    if (!canStopBrokers()) this.skip();
  });

  afterEach(async function restoreAfterTest() {
    this.timeout(restoreTimeoutMs);
    await restoreCluster();
  });

  it('loses no acknowledged record when the leader is killed, and an idempotent producer continues', async () => {
    const topic = await createAssignedTopic(clean, [[2, 3, 1]]);
    const producer = await createRetryingProducer(clean, topic);
    const send = (value: string) => producer.send(value);
    for (let index = 0; index < 20; index += 1) await send(`${index}`);
    const killed = killBroker(2);
    for (let index = 20; index < 40; index += 1) await send(`${index}`);
    await killed;
    const partition = await describePartition(topic, 1);
    assert.notEqual(partition.leaderId, 2);
    assert.ok(partition.leaderEpoch > 0);
    assert.ok(!partition.isrNodes.includes(2));
    for (let index = 40; index < 50; index += 1) await send(`${index}`);
    const received = texts(await readAll(clean, topic, 50));
    assert.deepEqual(
      received,
      Array.from({ length: 50 }, (_, index) => `${index}`),
      'each once and in order',
    );
    await startBroker(2);
    await waitForIsr(topic, 3);
  });

  it('moves leadership to other brokers during a controlled shutdown', async () => {
    const topic = await createAssignedTopic(clean, [
      [3, 1, 2],
      [3, 2, 1],
    ]);
    await stopBroker(3);
    for (const index of [0, 1]) {
      const partition = await describePartition(topic, 1, index);
      assert.notEqual(partition.leaderId, 3);
      assert.ok(!partition.isrNodes.includes(3));
    }
    const producer = await connectProducer(clean);
    await producer.send({ topic, acks: -1, messages: [{ value: 'without the third', partition: 0 }] });
    assert.deepEqual(texts(await readAll(clean, topic, 1)), ['without the third']);
    await startBroker(3);
    await waitForIsr(topic, 3);
  });

  it('lets a restarted broker catch up and become leader without losing records', async () => {
    const topic = await createAssignedTopic(clean, [[3, 2]]);
    const producer = await connectProducer(clean);
    const send = (value: string) => producer.send({ topic, acks: -1, messages: [{ value, partition: 0 }] });
    await send('all here');
    await stopBroker(2);
    await send('while it was away');
    await startBroker(2);
    await waitForIsr(topic, 2);
    await killBroker(3);
    const partition = await describePartition(topic, 1);
    assert.equal(partition.leaderId, 2);
    await send('it leads');
    assert.deepEqual(texts(await readAll(clean, topic, 3)), ['all here', 'while it was away', 'it leads']);
  });

  it('rejects acks=all but accepts acks=1 while the ISR is smaller than min.insync.replicas', async () => {
    const topic = await createAssignedTopic(
      clean,
      [[1, 2, 3]],
      [{ name: 'min.insync.replicas', value: '3' }],
    );
    await stopBroker(3);
    const connection = await connectRaw(clean);
    const found = await describeTopic(connection, topic, 1);
    assert.ok(found !== undefined);
    const leader = await connectTo(clean, found.partitions[0]?.leader ?? '');
    assert.equal((await produce(leader, found, batchOf(['a']))).errorCode, 19, 'NOT_ENOUGH_REPLICAS');
    assert.equal((await produce(leader, found, batchOf(['b']), 1)).errorCode, 0);
    await alterConfigs(leader, [topicResource, topic], [['min.insync.replicas', set, '2']]);
    const accepted = await eventually('two are enough', async () => {
      const response = await produce(leader, found, batchOf(['c']));
      return response.errorCode === 0 ? response : undefined;
    });
    assert.equal(accepted.baseOffset, 1);
    await startBroker(3);
    await waitForIsr(topic, 3);
    const after = await produce(leader, found, batchOf(['d']));
    assert.deepEqual([after.errorCode, after.baseOffset], [0, 2]);
  });

  it('writes no transaction marker while the ISR is smaller than min.insync.replicas', async () => {
    const configs = [{ name: 'min.insync.replicas', value: '3' }];
    const name = await createAssignedTopic(clean, [[1, 2, 3]], configs);
    await stopBroker(3);
    const topic = await describeTopic(await connectRaw(clean), name, 1);
    assert.ok(topic !== undefined);
    const leader = await connectTo(clean, topic.partitions[0]?.leader ?? '');
    const marker = {
      producerId: 7,
      producerEpoch: 0,
      transactionResult: false,
      coordinatorEpoch: 0,
      topics: [{ name, partitionIndexes: [0] }],
    };
    const { markers } = await leader.request(writeTxnMarkersApi, 1, { markers: [marker] });
    assert.equal(markers[0]?.topics[0]?.partitions[0]?.errorCode, 19, 'NOT_ENOUGH_REPLICAS');
    assert.equal((await produce(leader, topic, batchOf(['a']), 1)).baseOffset, 0);
  });

  it('preserves committed offsets and group membership when the coordinator is killed', async () => {
    const topic = await createAssignedTopic(clean, [[1, 2, 3]]);
    const groupId = unique('conformance.group');
    const producer = await connectProducer(clean);
    await producer.send({ topic, messages: [...'abc'].map((value) => ({ value })) });
    const consumer = await connectConsumer(clean, { groupId });
    const first = await collect(consumer, topic);
    await eventually('three records', () => (first.length >= 3 ? true : undefined));
    const admin = openAdmin(clean);
    await eventually('the commit', async () => {
      const [group] = await admin.listConsumerGroupOffsets({ groups: [groupId] });
      return group?.topics[0]?.partitions[0]?.committedOffset === 3n ? true : undefined;
    });
    const [coordinator] = await admin.findCoordinator({ keyType: 0, keys: [groupId] });
    assert.ok(coordinator !== undefined);
    await killBroker(coordinator.nodeId);
    // KafkaJS backs off for many seconds before it looks up the new coordinator, and cannot commit until
    // then.
    let hasHeartbeat = false;
    consumer.on(consumer.events.HEARTBEAT, () => {
      hasHeartbeat = true;
    });
    await eventually('a heartbeat with the new coordinator', () => (hasHeartbeat ? true : undefined), 90_000);
    await producer.send({ topic, messages: [...'de'].map((value) => ({ value })) });
    await eventually('two more records', () => (first.length >= 5 ? true : undefined), 60_000);
    const committed = async (): Promise<true | undefined> => {
      const [moved] = await openAdmin(clean).findCoordinator({ keyType: 0, keys: [groupId] });
      assert.notEqual(moved?.nodeId, coordinator.nodeId);
      const offsets = await (await connectAdmin(clean)).fetchOffsets({ groupId, topics: [topic] });
      return offsets[0]?.partitions[0]?.offset === '5' ? true : undefined;
    };
    await eventually('its commit with the new coordinator', committed, 60_000);
    assert.deepEqual(texts(first), [...'abcde'], 'nothing twice, nothing skipped');
  });

  for (const nodeId of [1, 2, 3]) {
    it(`serves clients and creates topics on the other two brokers when broker ${nodeId} is killed`, async () => {
      await killBroker(nodeId);
      const others = [1, 2, 3].filter((id) => id !== nodeId);
      const topic = await createAssignedTopic(clean, [others]);
      const producer = await connectProducer(clean, { idempotent: true, maxInFlightRequests: 1 });
      await producer.send({ topic, acks: -1, messages: [{ value: 'x', partition: 0 }] });
      assert.deepEqual(texts(await readAll(clean, topic, 1)), ['x']);
    });
  }

  /** Returns the metadata of one partition from a live broker. */
  async function describePartition(topic: string, partitions: number, index = 0) {
    const admin = openAdmin(clean);
    return eventually(`a leader for ${topic}`, async () => {
      const metadata = await admin.metadata({ topics: [topic], forceUpdate: true });
      const found = metadata.topics.get(topic)?.partitions ?? [];
      const partition = found[index];
      if (found.length < partitions || partition === undefined || partition.leader < 0) return undefined;
      return { leaderId: partition.leader, leaderEpoch: partition.leaderEpoch, isrNodes: partition.isr };
    });
  }

  async function waitForIsr(topic: string, replicas: number): Promise<void> {
    const isInSync = async () =>
      (await describePartition(topic, 1)).isrNodes.length === replicas ? true : undefined;
    await eventually(`${replicas} replicas of ${topic} in sync`, isInSync, 60_000);
  }
});

/** Creates a topic with the given replica assignment. The first replica of each partition is its leader. */
async function createAssignedTopic(
  clean: CleanUp,
  assignment: readonly (readonly number[])[],
  configEntries: IResourceConfigEntry[] = [],
): Promise<string> {
  const topic = unique('conformance.failure');
  const replicaAssignment = assignment.map((replicas, partition) => ({ partition, replicas: [...replicas] }));
  const admin = await connectAdmin(clean);
  await admin.createTopics({ topics: [{ topic, replicaAssignment, configEntries }] });
  return topic;
}
