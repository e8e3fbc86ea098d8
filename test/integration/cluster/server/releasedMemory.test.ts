/** Tests that short test runs, each with its own client, group and topic, do not accumulate in the server. */
import assert from 'node:assert/strict';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import kafkajs from 'kafkajs';
import { ClusterClient } from '../../../../src/client/clusterClient.ts';
import type { KafkaServer } from '../../../../src/cluster/server/server.ts';
import { startCluster } from '../../../../src/cluster/server/startCluster.ts';
import { NumberedTopic } from '../../../bench/numberedTopic.ts';
import { eventually } from '../../../conformance/support.ts';
import { temporaryDirectory } from '../../../unit/cluster/server/storage/temporaryDirectory.ts';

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

describe('a stored cluster with a large cache', () => {
  const directory = temporaryDirectory();

  it('releases the cached messages of a deleted topic', async () => {
    const options = {
      ports: [0],
      autoCreateTopics: false,
      defaultPartitions: 1,
      defaultReplicationFactor: 1,
      topics: [],
    };
    const server = await startCluster(
      { ...options, memoryLimitMebibytes: 1024, storage: { directory: directory(), flush: 'os' } },
      { onFailure: (error) => assert.ifError(error), log: () => {}, memoryChanged: () => {} },
    );
    try {
      const bootstrapServers = [`127.0.0.1:${server.nodes[0]?.port}`];
      const topic = await NumberedTopic.create(bootstrapServers.join(), 1);
      await topic.fillTo(40 * 2 ** 20);
      const listOldestBuffers = (): WeakRef<object>[] => {
        const { log } =
          server
            .exportData()
            .get(1)
            ?.logs.find((other) => other.directory === `${topic.name}-0`) ?? assert.fail();
        return Array.from(log.segments[0]?.buffers ?? [], (buffer) => new WeakRef(buffer));
      };
      const buffers = listOldestBuffers();
      const client = new ClusterClient({ profile: { id: '', name: '', bootstrapServers } });
      await client.deleteTopics([topic.name]).finally(() => client.close());
      await waitForCollection(buffers);
    } finally {
      await server.close();
    }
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
