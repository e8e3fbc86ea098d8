/** Tests that short test runs, each with its own client, group and topic, do not accumulate in the server. */
import assert from 'node:assert/strict';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import kafkajs from 'kafkajs';
import type { KafkaServer } from '../../../../src/cluster/server/server.ts';
import { startCluster } from '../../../../src/cluster/server/startCluster.ts';
import { eventually } from '../../../conformance/support.ts';

describe('the server after a short test run', () => {
  const topic = 'orders';
  const position = { topic, partition: 0, offset: 0 };
  const connections: WeakRef<object>[] = [];
  const readers: WeakRef<object>[] = [];
  let server: KafkaServer;

  before(async () => {
    server = await startCluster(
      {
        ports: [0],
        autoCreateTopics: false,
        fastRejoin: true,
        defaultPartitions: 1,
        defaultReplicationFactor: 1,
        memoryLimitMebibytes: 64,
        topics: [{ name: topic, partitions: 1 }],
      },
      { onFailure: (error) => assert.ifError(error), log: () => {}, memoryChanged: () => {} },
    );
    const { monitor } = server;
    const onRequest = monitor.onRequest.bind(monitor);
    // A mock would retain its arguments.
    monitor.onRequest = (request) => {
      connections.push(new WeakRef(request.connection));
      return onRequest(request);
    };
    const brokers = server.nodes.map(({ port }) => `127.0.0.1:${port}`);
    const kafka = new kafkajs.Kafka({ brokers, clientId: 'shop', logLevel: kafkajs.logLevel.NOTHING });
    await produceAndConsume(kafka, topic);
    assert.equal(monitor.findPublisher(position), 'shop');
    for (const { reader } of monitor.groups.deliveries.find(position)?.recorders.values() ?? [])
      if (reader !== undefined) readers.push(new WeakRef(reader));
    const admin = kafka.admin();
    await admin.connect();
    await admin.deleteTopics({ topics: [topic] });
    await admin.disconnect();
  });

  after(() => server.close());

  it('releases the closed connections', () => waitForCollection(connections));

  it('releases the readers of the deleted topic', () => waitForCollection(readers));

  it('releases the publishers of the deleted topic', () => {
    assert.equal(server.monitor.findPublisher(position), undefined);
  });
});

async function produceAndConsume(kafka: kafkajs.Kafka, topic: string): Promise<void> {
  const producer = kafka.producer({ createPartitioner: kafkajs.Partitioners.DefaultPartitioner });
  const consumer = kafka.consumer({ groupId: 'billing', maxWaitTimeInMs: 50 });
  const offsets: string[] = [];
  try {
    await producer.connect();
    await producer.send({ topic, messages: [{ value: 'pot' }] });
    await consumer.subscribe({ topic, fromBeginning: true });
    await consumer.run({ eachMessage: async ({ message }) => void offsets.push(message.offset) });
    await eventually('the message', async () => offsets[0]);
  } finally {
    await Promise.all([producer.disconnect(), consumer.disconnect()]);
  }
}

async function waitForCollection(references: readonly WeakRef<object>[]): Promise<void> {
  assert.notEqual(references.length, 0);
  setFlagsFromString('--expose-gc');
  const collectGarbage = runInNewContext('gc') as () => void;
  await eventually('the garbage collection', async () => {
    collectGarbage();
    return references.every((reference) => reference.deref() === undefined) || undefined;
  });
}
