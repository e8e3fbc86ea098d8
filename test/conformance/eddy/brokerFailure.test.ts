/**
 * Eddy's client during broker failures. No acknowledged record is lost or duplicated, and views keep their
 * data.
 */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { startPracticeConsumer } from '../../../src/client/consume/practiceConsumer.ts';
import { alterPartitionReassignmentsApi } from '../../../src/formats/protocol/messages/alterPartitionReassignments.ts';
import { canStopBrokers, crashBrokers, killBroker, startBrokers } from '../cluster.ts';
import { connectRaw } from '../raw/connection.ts';
import { restoreCluster, restoreTimeoutMs } from '../restoreCluster.ts';
import { cleanUp, eventually, unique } from '../support.ts';
import { bytes, createTestTopic, openClient, profile, read, text } from './clients.ts';

describe("Eddy's client when brokers fail", function () {
  this.timeout(180_000);
  const clean = cleanUp();

  before(function skipUnlessBrokersCanBeStopped() {
    if (!canStopBrokers()) this.skip();
  });

  afterEach(async function restoreAfterTest() {
    this.timeout(restoreTimeoutMs);
    await restoreCluster();
  });

  it('produces each record once and in order, and consumes from the new leaders', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 3);
    const reading = await read(clean, client, { topics: [topic], from: 'earliest' });
    let next = 0;
    const burst = async (): Promise<void> => {
      const records = [0, 1, 2].map((partition) => ({ topic, partition, value: bytes(`${next}`) }));
      await client.produce(records);
      next += 1;
    };
    for (let index = 0; index < 20; index += 1) await burst();
    const killed = killBroker(2);
    for (let index = 0; index < 40; index += 1) await burst();
    await killed;
    for (let index = 0; index < 20; index += 1) await burst();
    await reading.waitForCount(3 * next);
    for (const partition of [0, 1, 2]) {
      const partitionRecords = reading.records.filter((record) => record.partition === partition);
      assert.deepEqual(
        partitionRecords.map((record) => text(record.value)),
        Array.from({ length: next }, (_, index) => `${index}`),
      );
    }
    assert.deepEqual(
      reading.errors.filter((error) => !error.retriable),
      [],
    );
  });

  it('returns the available metadata, offsets and groups throughout a broker crash', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 3);
    await client.produce([0, 1, 2].map((partition) => ({ topic, partition, value: bytes('x') })));
    let isKilled = false;
    const killed = killBroker(3).finally(() => {
      isKilled = true;
    });
    while (!isKilled) {
      const [cluster, offsets] = [await client.metadata(), await client.offsets([topic])];
      assert.equal(cluster.topics.find(({ name }) => name === topic)?.partitions.length, 3);
      assert.ok(offsets.length >= 1);
      await client.describeGroups();
      await sleep(100);
    }
    await killed;
    await eventually('all offsets', async () => (await client.offsets([topic])).length === 3 || undefined);
  });

  it('returns the available metadata, offsets and groups after the cluster has lost its majority', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 3);
    await client.metadata();
    await crashBrokers(2, 3);
    for (let poll = 0; poll < 5; poll += 1) {
      const cluster = await client.metadata();
      assert.equal(cluster.topics.find(({ name }) => name === topic)?.partitions.length, 3);
      const offsets = await client.offsets([topic]);
      assert.ok(offsets.length > 0, 'broker 1 still leads a partition');
      assert.ok(offsets.every(({ high }) => high === 0));
      await client.describeGroups();
    }
    await startBrokers(2, 3);
  });

  it('lists and cancels a partition reassignment', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 1, 1);
    const leader = (await client.metadata()).topics.find(({ name }) => name === topic)?.partitions[0]?.leader;
    const [targetBroker = 0] = [1, 2, 3].filter((id) => id !== leader);
    // The reassignment stays in progress while its target broker is down.
    await killBroker(targetBroker);
    const connection = await connectRaw(clean, (leader ?? 1) - 1);
    await connection.request(alterPartitionReassignmentsApi, 0, {
      topics: [{ name: topic, partitions: [{ partitionIndex: 0, replicas: [targetBroker] }] }],
    });
    const move = { topic, partition: 0, to: [targetBroker], from: [leader] };
    assert.deepEqual(await client.admin.listReassignments(), [move]);
    assert.deepEqual((await client.admin.cancelReassignments([move])).items, [{ topic, partition: 0 }]);
    assert.deepEqual(await client.admin.listReassignments(), []);
    await startBrokers(targetBroker);
  });

  it('keeps a group consuming when its coordinator is killed', async () => {
    const client = openClient(clean);
    const topic = await createTestTopic(clean, client, 3);
    const groupId = unique('survivors');
    const consumers = [1, 2].map((number) =>
      startPracticeConsumer({
        profile: profile(),
        groupId,
        topics: [topic],
        clientId: `p${number}`,
        messagesPerSecond: 2_000,
      }),
    );
    for (const consumer of consumers) clean.defer(() => consumer.close());
    await eventually(
      'both consume',
      () => consumers.every(({ state }) => state.phase === 'consuming') || undefined,
      30_000,
    );
    const produce = (count: number) =>
      client.produce(
        Array.from({ length: count }, (_, index) => ({
          topic,
          partition: index % 3,
          value: bytes(`${index}`),
        })),
      );
    const noLag = async () => {
      const { partitions } = await client.describeGroup(groupId);
      // No partitions are returned while the new coordinator loads.
      return (partitions.length === 3 && partitions.every(({ lag }) => lag === 0)) || undefined;
    };
    await produce(300);
    await eventually('no lag', noLag);
    await killBroker((await client.describeGroup(groupId)).coordinator);
    await produce(300);
    await eventually('no lag on another coordinator', noLag, 60_000);
    const processed = consumers.reduce((sum, { state }) => sum + state.processed, 0);
    assert.ok(processed >= 600, `${processed} of 600`);
    assert.ok(consumers.every(({ state }) => state.phase === 'consuming'));
  });
});
