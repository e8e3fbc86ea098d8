/** Tests the history of messages where it depends on assignments, dead letters and findings. */
import assert from 'node:assert/strict';
import kafkajs from 'kafkajs';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import { startPracticeConsumer } from '../../../../src/client/consume/practiceConsumer.ts';
import { listExceptions, readHistory } from '../../../../src/cluster/server/monitor/readHistory.ts';
import { startCluster } from '../../../../src/cluster/server/startCluster.ts';
import type { ClusterSnapshot } from '../../../../src/services/clusters/live/clusterSnapshot.ts';
import { DeadLetterWatcher } from '../../../../src/views/dashboard/flow/deadLetterWatcher.ts';
import { cleanUp, eventually } from '../../../conformance/support.ts';

describe('the history of messages', () => {
  const clean = cleanUp();
  const partitions = [0, 1, 2];
  const spans = [{ start: 0, end: 2 }];

  async function start() {
    const server = await startCluster(
      {
        ports: [0, 0, 0],
        autoCreateTopics: false,
        defaultPartitions: 1,
        defaultReplicationFactor: 3,
        memoryLimitMebibytes: 64,
        configs: { 'group.initial.rebalance.delay.ms': '0' },
        topics: ['orders', 'orders-dlt'].map((name) => ({ name, partitions: 3 })),
      },
      { onFailure: (error) => assert.ifError(error), log: () => {}, memoryChanged: () => {} },
    );
    clean.defer(() => server.close());
    const brokers = server.nodes.map(({ port }) => `127.0.0.1:${port}`);
    const kafka = new kafkajs.Kafka({ brokers, logLevel: kafkajs.logLevel.NOTHING });
    const producer = kafka.producer();
    await producer.connect();
    clean.defer(() => producer.disconnect());
    await producer.send({
      topic: 'orders',
      messages: [...partitions, ...partitions].map((partition) => ({ partition, value: 'pot' })),
    });
    const read = () =>
      server.monitor
        .readHistory(partitions.map((partition) => ({ topic: 'orders', partition, spans })))
        .map(({ deliveries }) => deliveries[0]);
    return { server, kafka, producer, read, profile: { id: 'a', name: 'a', bootstrapServers: brokers } };
  }

  for (const clientId of ['practice-1', 'shop']) {
    it(`attributes the fetches of ${clientId}, whose offset request names no partition`, async () => {
      const { profile, read } = await start();
      const options = { groupId: 'billing', topics: ['orders'], messagesPerSecond: 500 };
      const consumer = startPracticeConsumer({ ...options, protocol: 'classic', clientId, profile });
      clean.defer(() => consumer.close());
      await eventually(
        'the commits',
        async () =>
          read().every((item) => item?.state === 'committed' || item?.state === 'skipped') || undefined,
      );
      assert.deepEqual(
        read().map((item) => [item?.state, item?.count]),
        Array(6).fill(['committed', 1]),
      );
    });
  }

  it('marks a received message that an offset reset has passed', async () => {
    const { kafka, profile, read } = await start();
    const consumer = kafka.consumer({ groupId: 'billing', maxWaitTimeInMs: 50 });
    clean.defer(() => consumer.disconnect());
    await consumer.subscribe({ topic: 'orders', fromBeginning: true });
    await consumer.run({ autoCommit: false, eachMessage: async () => {} });
    await eventually('the deliveries', async () => read().every((item) => item?.count === 1) || undefined);
    await consumer.commitOffsets([{ topic: 'orders', partition: 0, offset: '1' }]);
    await consumer.disconnect();
    const client = new ClusterClient({ profile });
    clean.defer(() => client.close());
    await client.admin.alterGroupOffsets('billing', [
      { topic: 'orders', partition: 0, offset: 2 },
      { topic: 'orders', partition: 1, offset: 1 },
    ]);
    assert.deepEqual(
      read().map((item) => item?.state),
      ['committed', 'skipped', 'skipped', 'received', 'received', 'received'],
    );
  });

  it('counts a dead letter in Flow for the named group, or for the only possible writer', async () => {
    const { server, producer, profile } = await start();
    const client = new ClusterClient({ profile });
    clean.defer(() => client.close());
    async function consume(groupId: string): Promise<void> {
      const options = { groupId, clientId: groupId, topics: ['orders'], messagesPerSecond: 500 };
      const consumer = startPracticeConsumer({ ...options, protocol: 'classic', profile });
      clean.defer(() => consumer.close());
      await eventually('the delivery', async () => {
        const [history] = server.monitor.readHistory([{ topic: 'orders', partition: 0, spans }]);
        return history?.deliveries.find(({ group, count }) => group === groupId && count === 1);
      });
    }
    async function count(eddy = () => client.eddy()): Promise<unknown> {
      const watcher = new DeadLetterWatcher();
      const snapshot = {
        cluster: await client.metadata(),
        offsets: await client.offsets(['orders-dlt']),
        groups: [],
        at: 0,
      };
      const service = { eddy, read: client.read.bind(client), describeGroups: async () => [] };
      await watcher.refresh(service, snapshot as unknown as ClusterSnapshot, undefined);
      return watcher.letters.flatMap(({ groups, isPartial }) => [
        groups.map(({ group, count }) => ({ group, count })),
        isPartial,
      ]);
    }
    await consume('billing');
    const unnamed = {
      'dead-letter-topic': 'orders',
      'dead-letter-partition': '0',
      'dead-letter-offset': '0',
    };
    const named = { ...unnamed, 'kafka_dlt-original-consumer-group': 'billing' };
    await producer.send({
      topic: 'orders-dlt',
      messages: [unnamed, named].map((headers) => ({ value: 'pot', headers })),
    });
    assert.deepEqual(await count(), [[{ group: 'billing', count: 2 }], false]);

    const onlyNamed = [[{ group: 'billing', count: 1 }], true];
    assert.deepEqual(await count(async () => undefined), onlyNamed, 'another Kafka');
    await consume('mailer');
    assert.deepEqual(await count(), onlyNamed, 'two groups in one program');
  });

  it('retains fewer dead letters if their headers are long, and reports the gap', async () => {
    const { server, producer } = await start();
    const toMessage = (offset: number) => ({
      partition: 0,
      value: 'pot',
      headers: {
        'dead-letter-topic': 'orders',
        'dead-letter-partition': '0',
        'dead-letter-offset': String(offset),
        'kafka_dlt-original-consumer-group': 'g'.repeat(1_000),
      },
    });
    for (const offset of [0, 1, 1])
      await producer.send({ topic: 'orders-dlt', messages: Array(700).fill(toMessage(offset)) });
    const [older, newer] = server.monitor.readHistory([{ topic: 'orders', partition: 0, spans }]);
    assert.deepEqual([older?.deadLetters?.length, older?.hasDeadLetterGap], [undefined, true]);
    assert.equal(newer?.deadLetters?.length, 10);
  });

  it('does not count the seek past a dead-lettered message, and marks the message of a finding', async () => {
    const { server, kafka, producer, read } = await start();
    const consumer = kafka.consumer({ groupId: 'billing', maxWaitTimeInMs: 50 });
    clean.defer(() => consumer.disconnect());
    await consumer.subscribe({ topic: 'orders', fromBeginning: true });
    await consumer.run({
      autoCommit: false,
      eachMessage: async ({ topic, partition, message }) => {
        if (partition === 0 && message.offset === '0') consumer.seek({ topic, partition, offset: '1' });
      },
    });
    await eventually('the seek', async () => read()[1]?.count === 2 || undefined);
    const headers = {
      'dead-letter-topic': 'orders',
      'dead-letter-partition': '0',
      'dead-letter-offset': '0',
    };
    await producer.send({ topic: 'orders-dlt', messages: [{ value: 'pot', headers }] });
    assert.deepEqual([read()[1]?.count, read()[1]?.repeat], [1, undefined]);

    const orders = { topic: 'orders', partition: 0 };
    const source = {
      ...server.monitor.groups.readHistorySource(),
      stuck: [{ ...orders, groupId: 'billing', offset: 1 }],
    };
    const deadLetters = {
      hasGap: false,
      findLinks: () => ({}),
      listOriginals: () => [],
      describeFailures: () => assert.fail(),
    };
    const histories = readHistory(source, [{ ...orders, spans }], deadLetters, {
      findPublisher: () => ({ publisher: undefined }),
      listReaders: () => [],
    });
    assert.deepEqual(
      histories.map(({ deliveries }) => deliveries[0]?.isExceptional),
      [false, true],
    );
    assert.deepEqual(listExceptions(source, ['orders'], deadLetters)[0]?.spans, [{ start: 1, end: 2 }]);
  });
});
