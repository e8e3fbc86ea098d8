/**
 * An enforced naming convention from an application's point of view. KafkaJS receives an error about the name
 * and does not retry.
 */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { type Admin, Kafka, logLevel } from 'kafkajs';
import { defaultConvention } from '../../../src/formats/naming/convention.ts';
import { EmbeddedCluster } from '../../../src/services/clusters/embedded/embeddedCluster.ts';
import { cleanUp, errorNames, eventually, expectFailure } from '../support.ts';
import { PersistentCluster } from './persistentCluster.ts';

const validName = 'shop.order.event.created.v1';

describe('a cluster that enforces the naming convention', () => {
  const clean = cleanUp();

  async function connect(): Promise<{ kafka: Kafka; admin: Admin; cluster: PersistentCluster }> {
    const cluster = await PersistentCluster.start(clean, '--brokers', '1', '--enforce-naming');
    return { ...(await client(cluster.servers)), cluster };
  }

  async function client(servers: readonly string[]): Promise<{ kafka: Kafka; admin: Admin }> {
    const retry = { retries: 2, initialRetryTime: 50 };
    const kafka = new Kafka({ brokers: [...servers], logLevel: logLevel.NOTHING, retry });
    const admin = kafka.admin();
    clean.defer(() => admin.disconnect());
    await admin.connect();
    return { kafka, admin };
  }

  it('returns POLICY_VIOLATION from CreateTopics, also with validateOnly, and creates topics with valid names', async () => {
    const { admin } = await connect();
    for (const validateOnly of [true, false]) {
      const failure = await expectFailure(
        admin.createTopics({ topics: [{ topic: 'orders' }], validateOnly }),
      );
      assert.ok(errorNames(failure).includes('POLICY_VIOLATION'), String(failure));
    }
    await admin.createTopics({ topics: [{ topic: validName }, { topic: 'orders-dlt' }] });
    assert.deepEqual((await admin.listTopics()).sort(), ['orders-dlt', validName]);
  });

  it('does not auto-create a topic with an invalid name, and logs the reason', async () => {
    const { kafka, admin, cluster } = await connect();
    const producer = kafka.producer({ allowAutoTopicCreation: true });
    clean.defer(() => producer.disconnect());
    await producer.connect();
    const failure = await expectFailure(producer.send({ topic: 'orders', messages: [{ value: 'x' }] }));
    assert.ok(errorNames(failure).includes('UNKNOWN_TOPIC_OR_PARTITION'), String(failure));
    const isLogged = () =>
      cluster.stderr.includes('topic orders was not created: "orders" is missing') ? true : undefined;
    await eventually('a line in the log', isLogged);
    await producer.send({ topic: validName, messages: [{ value: 'x' }] });
    assert.deepEqual(await admin.listTopics(), [validName]);
  });

  it("changes or removes the convention while it runs in the extension's worker", async () => {
    const file = join(import.meta.dirname, '../../../src/cluster/server/worker.ts');
    const lines: string[] = [];
    const cluster = new EmbeddedCluster(
      () => new Worker(file),
      () => {},
      (line) => lines.push(line),
    );
    clean.defer(() => cluster.stop());
    const naming = { convention: { ...defaultConvention, template: '{service}-{domain}' } };
    await cluster.start({
      ports: [0],
      autoCreateTopics: true,
      defaultPartitions: 1,
      defaultReplicationFactor: 1,
      memoryLimitMebibytes: 64,
      topics: [{ name: 'shop-first', partitions: 1 }],
      naming,
    });
    const { admin } = await client(cluster.bootstrapServers);
    const create = (topic: string) => admin.createTopics({ topics: [{ topic }] });
    const creationError = async (topic: string) => errorNames(await expectFailure(create(topic))).at(-1);
    assert.equal(await creationError(validName), 'POLICY_VIOLATION');
    await cluster.enforceNaming({ convention: defaultConvention });
    await create(validName);
    assert.equal(await creationError('shop-order'), 'POLICY_VIOLATION');
    await cluster.enforceNaming(undefined);
    await create('shop-order');
    assert.deepEqual((await admin.listTopics()).sort(), ['shop-first', 'shop-order', validName]);
    assert.ok(
      lines.some((line) => line.startsWith('topic shop-order was not created: ')),
      lines.join('\n'),
    );
  });

  it('exempts internal topics, so that consumer groups work', async () => {
    const { kafka, admin } = await connect();
    await admin.createTopics({ topics: [{ topic: validName, numPartitions: 1 }] });
    const consumer = kafka.consumer({ groupId: 'any', retry: { retries: 20, initialRetryTime: 50 } });
    clean.defer(() => consumer.disconnect());
    await consumer.subscribe({ topic: validName, fromBeginning: true });
    const joined = new Promise((resolve) => consumer.on('consumer.group_join', resolve));
    await consumer.run({ eachMessage: async () => {} });
    await joined;
  });
});
