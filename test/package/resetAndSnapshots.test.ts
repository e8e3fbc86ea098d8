/** Tests `reset`, `saveSnapshot` and `restoreSnapshot` of the npm package with KafkaJS. */
// @slow

import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { Kafka, logLevel, Partitioners } from 'kafkajs';
import { ClusterClient } from '../../src/client/clusterClient.ts';
import type { Cluster, startCluster as StartCluster } from '../../src/package/index.d.cts';
import type { ClusterFile } from '../../src/services/project/clusterFile.ts';
import { temporaryDirectory } from '../unit/cluster/server/storage/temporaryDirectory.ts';

const { startCluster }: { readonly startCluster: typeof StartCluster } = createRequire(import.meta.url)(
  join(import.meta.dirname, '..', '..', 'dist', 'package', 'index.cjs'),
);
const project: ClusterFile = {
  topics: { orders: { partitions: 1, configs: { 'cleanup.policy': 'compact' } } },
  schemas: { 'payments-value': 'payment.avsc' },
  seed: ['seed.kafka'],
};

const createKafka = ({ brokers }: Cluster): Kafka => new Kafka({ brokers, logLevel: logLevel.NOTHING });
const listSubjects = async ({ schemaRegistryUrl }: Cluster): Promise<unknown> =>
  (await fetch(`${schemaRegistryUrl}/subjects`)).json();

function writeProject(root: string): string {
  mkdirSync(join(root, '.eddy'), { recursive: true });
  writeFileSync(join(root, '.eddy', 'cluster.json'), JSON.stringify(project));
  writeFileSync(join(root, 'payment.avsc'), '"string"');
  writeFileSync(join(root, 'seed.kafka'), 'PRODUCER\ntopic: orders\nkey: a\nseed\n');
  return join(root, '.eddy', 'cluster.json');
}

async function withClient<T>(cluster: Cluster, use: (client: ClusterClient) => Promise<T>): Promise<T> {
  const client = new ClusterClient({ profile: { id: 'test', name: '', bootstrapServers: cluster.brokers } });
  try {
    return await use(client);
  } finally {
    await client.close();
  }
}

const publish = (cluster: Cluster, topic: string, value: string): Promise<unknown> =>
  withClient(cluster, (client) =>
    client.produce([{ topic, key: Buffer.from(value), value: Buffer.from(value) }]),
  );

/** Returns the start offset and the end offset of `orders`. */
async function readOffsets(cluster: Cluster): Promise<readonly number[]> {
  const admin = createKafka(cluster).admin();
  try {
    return (await admin.fetchTopicOffsets('orders')).flatMap(({ low, high }) => [Number(low), Number(high)]);
  } finally {
    await admin.disconnect();
  }
}

describe('reset', () => {
  const directory = temporaryDirectory();

  it('gives a lagging consumer only the new seeds, and keeps a transactional producer working', async () => {
    await using cluster = await startCluster({ file: writeProject(directory()) });
    const kafka = createKafka(cluster);
    const producer = kafka.producer({
      transactionalId: 'shop',
      createPartitioner: Partitioners.DefaultPartitioner,
    });
    const consumer = kafka.consumer({ groupId: 'billing', maxWaitTimeInMs: 50 });
    const send = async (value: string): Promise<void> => {
      const transaction = await producer.transaction();
      await transaction.send({ topic: 'orders', messages: [{ key: value, value }] });
      await transaction.commit();
    };
    const received: string[] = [];
    try {
      await Promise.all([producer.connect(), consumer.subscribe({ topic: 'orders' })]);
      await consumer.run({ eachMessage: async ({ message }) => void received.push(String(message.value)) });
      await cluster.waitForGroup('billing');
      await send('read');
      await cluster.waitForGroup('billing', { lag: 0 });
      consumer.pause([{ topic: 'orders' }]);
      await send('unread');
      await cluster.reset();
      consumer.resume([{ topic: 'orders' }]);
      await send('new');
      await cluster.waitForGroup('billing', { lag: 0 });
      assert.deepEqual(received, ['read', 'seed', 'new']);
      assert.deepEqual(await listSubjects(cluster), ['payments-value']);
    } finally {
      await Promise.all([producer.disconnect(), consumer.disconnect()]);
    }
  });

  it('does not count the new seeds as skipped when a group starts again', async () => {
    const file = writeProject(directory());
    writeFileSync(file, JSON.stringify({ topics: { orders: {}, payments: {} }, seed: project.seed }));
    await using cluster = await startCluster({ file });
    for (const value of ['first', 'second']) {
      await cluster.reset();
      const consumer = createKafka(cluster).consumer({ groupId: 'billing', maxWaitTimeInMs: 50 });
      try {
        await consumer.subscribe({ topics: ['orders', 'payments'] });
        await consumer.run({ eachMessage: async () => {} });
        await cluster.waitForGroup('billing');
        // The group commits only in the topic without seeds.
        await publish(cluster, 'payments', value);
        await cluster.waitForGroup('billing', { lag: 0 });
        // A skip becomes a finding after 10 seconds.
        if (value === 'second') await cluster.advance('11s');
        assert.deepEqual(await cluster.findings(), []);
      } finally {
        await consumer.disconnect();
      }
    }
  });

  it('lasts after the restart of a stored cluster, and removes nothing if a seed file is invalid', async () => {
    const options = { file: writeProject(directory()), dataDirectory: join(directory(), 'data') };
    {
      await using cluster = await startCluster(options);
      await publish(cluster, 'orders', 'old');
      await cluster.reset();
      writeFileSync(join(directory(), 'seed.kafka'), 'PRODUCER\ntopic: {{missing}}\n1\n');
      await assert.rejects(cluster.reset(), /seed\.kafka:\d+: /);
    }
    await using cluster = await startCluster(options);
    assert.deepEqual(await readOffsets(cluster), [2, 3]);
    assert.deepEqual(await listSubjects(cluster), ['payments-value']);
  });
});

describe('snapshots', () => {
  const directory = temporaryDirectory();
  const snapshotPath = (): string => join(directory(), 'snapshots', 'paid');

  for (const isStored of [false, true]) {
    it(`restores topics, messages, offsets and schemas ${isStored ? 'on disk' : 'in memory'}`, async () => {
      const dataDirectory = join(directory(), 'data');
      const options = { file: writeProject(directory()), ...(isStored && { dataDirectory }) };
      await using cluster = await startCluster(options);
      const commit = (offset: number): Promise<unknown> =>
        withClient(cluster, ({ admin }) =>
          admin.alterGroupOffsets('billing', [{ topic: 'orders', partition: 0, offset }]),
        );
      await publish(cluster, 'orders', 'saved');
      await commit(1);
      await cluster.saveSnapshot(snapshotPath());
      for (const round of ['first', 'second']) {
        await publish(cluster, 'orders', round);
        await publish(cluster, 'later', round);
        await commit(3);
        await fetch(`${cluster.schemaRegistryUrl}/subjects/payments-value`, { method: 'DELETE' });
        await cluster.kill(3);
        await cluster.restoreSnapshot(snapshotPath());
        assert.deepEqual(await readOffsets(cluster), [0, 2], round);
        assert.deepEqual(await listSubjects(cluster), ['payments-value']);
        const admin = createKafka(cluster).admin();
        const [committed] = await admin.fetchOffsets({ groupId: 'billing', topics: ['orders'] });
        assert.equal(committed?.partitions[0]?.offset, '1');
        assert.ok(!(await admin.listTopics()).includes('later'));
        await admin.disconnect();
      }
    });
  }

  it('does not seed a stored cluster again that was restored from another cluster', async () => {
    const options = { file: writeProject(directory()), dataDirectory: join(directory(), 'data') };
    {
      await using source = await startCluster({ file: options.file });
      await publish(source, 'orders', 'saved');
      await source.kill(2);
      await source.saveSnapshot(snapshotPath());
      await using target = await startCluster(options);
      await target.restoreSnapshot(snapshotPath());
    }
    await using cluster = await startCluster(options);
    assert.deepEqual(await readOffsets(cluster), [0, 2]);
    assert.deepEqual(
      readdirSync(options.dataDirectory).filter((name) => name.includes('eddy-restore')),
      [],
    );
  });

  it('logs the topics whose restored messages are older than their retention', async () => {
    const lines: string[] = [];
    const topics = { orders: { partitions: 1 }, recent: { partitions: 1 } };
    await using cluster = await startCluster({ brokers: 1, topics, log: (line) => lines.push(line) });
    const timestamp = Date.now() - 8 * 24 * 60 * 60_000;
    await withClient(cluster, (client) =>
      client.produce([{ topic: 'orders', value: Buffer.from('old'), timestamp }]),
    );
    await publish(cluster, 'recent', 'new');
    await cluster.saveSnapshot(snapshotPath());
    await cluster.restoreSnapshot(snapshotPath());
    assert.match(lines.join('\n'), /retention deletes restored messages .*: orders\. /);
    assert.deepEqual(await readOffsets(cluster), [0, 1]);
    await cluster.advance('5m');
    assert.deepEqual(await readOffsets(cluster), [1, 1]);
  });

  it('rejects an unusable file and keeps the data', async () => {
    const topics = { orders: { partitions: 1 } };
    await using cluster = await startCluster({ brokers: 1, topics });
    await using larger = await startCluster({ brokers: 2 });
    await publish(cluster, 'orders', 'saved');
    await cluster.saveSnapshot(snapshotPath());
    await publish(cluster, 'orders', 'current');
    await assert.rejects(larger.restoreSnapshot(snapshotPath()), /Its broker count is 1, not 2\./);
    await assert.rejects(cluster.saveSnapshot(join(snapshotPath(), 'x')), /was not saved: /);
    await assert.rejects(cluster.restoreSnapshot(`${snapshotPath()}-2`), /The file does not exist\./);
    await assert.rejects(cluster.restoreSnapshot(directory()), /The path is not a file\./);
    const bytes = readFileSync(snapshotPath());
    const changed = Buffer.from(bytes.toString('latin1').replace('saved', 'SAVED'), 'latin1');
    for (const damaged of [changed, bytes.subarray(0, -1), bytes.subarray(-30), Buffer.alloc(0)]) {
      writeFileSync(snapshotPath(), damaged);
      await assert.rejects(cluster.restoreSnapshot(snapshotPath()), /unchanged\. The file is damaged/);
    }
    assert.deepEqual(await readOffsets(cluster), [0, 2]);
  });
});
