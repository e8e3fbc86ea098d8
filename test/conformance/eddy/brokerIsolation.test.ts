/**
 * One broker is isolated from the others while clients can still reach it. Records acknowledged with acks=all
 * survive, records that only the isolated broker has are lost, and the explorer shows the state of the
 * majority.
 */
import assert from 'node:assert/strict';
import type { ClusterService } from '../../../src/client/clusterService.ts';
import { produceApi } from '../../../src/formats/protocol/messages/produce.ts';
import type { ClusterSnapshot } from '../../../src/services/clusters/live/clusterSnapshot.ts';
import { LiveCluster } from '../../../src/services/clusters/live/liveCluster.ts';
import {
  aliveBrokers,
  bootstrapServers,
  healAll,
  healBroker,
  isEddy,
  isolateBroker,
  killBroker,
  startBroker,
} from '../cluster.ts';
import { connectAdmin, readAll, texts } from '../kafkajs/clients.ts';
import { connectRaw } from '../raw/connection.ts';
import { createRetryingProducer } from '../raw/retryingProducer.ts';
import { batchOf, describeTopic, type RawTopic } from '../raw/topics.ts';
import { cleanUp, eventually, unique } from '../support.ts';
import { bytes, createTestTopic, openClient } from './clients.ts';

const requestTimedOut = 7;
const brokers = [1, 2, 3];
const numbers = (from: number, to: number): readonly string[] =>
  Array.from({ length: to - from }, (_, index) => `${from + index}`);

describe('when a broker is isolated', () => {
  const clean = cleanUp();

  before(function skipUnlessEddy() {
    if (!isEddy()) this.skip();
  });

  afterEach(async function restoreAfterTest() {
    await healAll();
    const alive = await aliveBrokers();
    for (const nodeId of brokers.filter((id) => !alive.includes(id))) await startBroker(nodeId);
    await eventually(
      'all brokers to be alive',
      async () => (await aliveBrokers()).length === brokers.length || undefined,
    );
  });

  it('preserves records acknowledged with acks=all, and truncates those that only the isolated leader has', async () => {
    const topic = await createTopicLedBy(2);
    const producer = await createRetryingProducer(clean, topic);
    for (const value of numbers(0, 20)) await producer.send(value);
    const rawTopic = await describe(topic);
    await isolateBroker(2);
    assert.equal(await produceAt(2, rawTopic, 'alone', 1), 0);
    assert.equal(await produceAt(2, rawTopic, 'alone, by all', -1), requestTimedOut);
    for (const value of numbers(20, 40)) await producer.send(value);
    assert.notEqual((await describe(topic)).partitions[0]?.leaderId, 2);

    await healBroker(2);
    await waitForIsr(topic);
    await killBroker((await describe(topic)).partitions[0]?.leaderId ?? -1);
    // The new leader may be the broker that was isolated. All replicas have the same log by now.
    for (const value of numbers(40, 41)) await producer.send(value);
    assert.deepEqual(texts(await readAll(clean, topic, 41)), numbers(0, 41));
  });

  it('elects a new controller, and continues to create topics and acknowledge records', async () => {
    const client = openClient(clean);
    const { controllerId } = await client.metadata();
    const topic = await createTopicLedBy(controllerId);
    await client.produce([{ topic, partition: 0, value: bytes('with it') }]);
    await isolateBroker(controllerId);
    const cluster = await client.metadata();
    assert.notEqual(cluster.controllerId, controllerId);
    await client.produce([{ topic, partition: 0, value: bytes('without it') }]);
    await createTestTopic(clean, client, 1, 2);
    await healBroker(controllerId);
    await waitForIsr(topic);
    assert.deepEqual(texts(await readAll(clean, topic, 2)), ['with it', 'without it']);
  });

  for (const [action, change] of [
    ['isolated', isolateBroker],
    ['killed', killBroker],
  ] as const) {
    for (const nodeId of brokers) {
      it(`shows the new leaders and controller on the explorer's next poll when broker ${nodeId} is ${action}`, async () => {
        const client = openClient(clean);
        const topic = await createTestTopic(clean, client, 3);
        // Enough groups that each broker is very likely to coordinate one.
        const groups = Array.from({ length: 8 }, (_, index) => `${topic}-${index}`);
        for (const group of groups) {
          await client.admin.alterGroupOffsets(group, [{ topic, partition: 0, offset: 0 }]);
        }
        clean.defer(() => client.admin.deleteGroups(groups));
        const poll = createPoller(client);
        const before = await poll();
        const known = before.groups.map(({ groupId }) => groupId);
        assert.ok(groups.every((group) => known.includes(group)));
        await change(nodeId);
        const { cluster, offsets, groups: after } = await poll();
        assert.deepEqual(
          after.map(({ groupId }) => groupId),
          known,
        );
        await eventually('a response from every coordinator', async () => {
          const { groups: now } = await poll();
          assert.equal(now.length, known.length);
          return now.every(({ lastKnown }) => lastKnown !== true) || undefined;
        });
        assert.deepEqual(
          cluster.brokers.map(({ id }) => id),
          brokers.filter((id) => id !== nodeId),
        );
        assert.notEqual(cluster.controllerId, nodeId);
        const partitions = cluster.topics.find(({ name }) => name === topic)?.partitions ?? [];
        assert.equal(partitions.length, 3);
        for (const { leader, isr } of partitions) {
          assert.ok(leader !== -1 && leader !== nodeId);
          assert.ok(!isr.includes(nodeId));
        }
        assert.equal(offsets.filter((item) => item.topic === topic).length, 3);
      });
    }
  }

  /** Returns a function that polls the cluster as the explorer does. */
  function createPoller(service: ClusterService): () => Promise<ClusterSnapshot> {
    const never = () => ({ dispose: () => undefined });
    const clusters = { current: { service }, remote: {}, control: undefined };
    const live = new LiveCluster({ ...clusters, onDidChange: never, onDidChangeStatus: never });
    live.watch((topics) => ({ topics: topics.filter(({ internal }) => !internal).map(({ name }) => name) }));
    clean.defer(async () => live.dispose());
    return async () => {
      await live.refresh();
      assert.ok(live.snapshot !== undefined, live.failure?.message);
      return live.snapshot;
    };
  }

  /** Creates a topic with one partition that is replicated on all brokers. */
  async function createTopicLedBy(leader: number): Promise<string> {
    const topic = unique('conformance.drill');
    const replicas = [leader, ...brokers.filter((nodeId) => nodeId !== leader)];
    const admin = await connectAdmin(clean);
    await admin.createTopics({ topics: [{ topic, replicaAssignment: [{ partition: 0, replicas }] }] });
    return topic;
  }

  /** Describes the topic from the metadata of the first broker. */
  async function describe(topic: string): Promise<RawTopic> {
    const connection = await connectRaw(clean);
    return eventually(`a leader of ${topic}`, () => describeTopic(connection, topic, 1));
  }

  async function waitForIsr(topic: string): Promise<void> {
    const client = openClient(clean);
    await eventually(`all replicas of ${topic} in sync`, async () => {
      const cluster = await client.metadata();
      const partition = cluster.topics.find(({ name }) => name === topic)?.partitions[0];
      return partition?.isr.length === brokers.length ? true : undefined;
    });
  }

  /** Produces to the given broker and returns the error code. */
  async function produceAt(nodeId: number, topic: RawTopic, value: string, acks: number) {
    assert.ok(bootstrapServers()[nodeId - 1] !== undefined);
    const connection = await connectRaw(clean, nodeId - 1);
    const partitionData = [{ index: 0, records: batchOf([value]) }];
    const topicData = [{ name: topic.name, topicId: topic.id, partitionData }];
    const response = await connection.request(produceApi, 12, { acks, timeoutMs: 500, topicData });
    return response.responses[0]?.partitionResponses[0]?.errorCode;
  }
});
