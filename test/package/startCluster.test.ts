/**
 * Tests the package's `startCluster` API with the built bundles. `npmPackage.test.ts` covers the
 * installation.
 */
import assert from 'node:assert/strict';
import { copyFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { mock } from 'node:test';
import { Kafka, logLevel } from 'kafkajs';
import type { Cluster, startCluster as StartCluster } from '../../src/package/index.d.cts';
import { createCertificate } from '../../src/services/savedClusters/certificate.ts';
import { eventually } from '../conformance/support.ts';
import { temporaryDirectory } from '../unit/cluster/server/storage/temporaryDirectory.ts';

const entry = join(import.meta.dirname, '..', '..', 'dist', 'package', 'index.cjs');
const loadEntry = (file: string): { readonly startCluster: typeof StartCluster } =>
  createRequire(import.meta.url)(file);
const { startCluster: open } = loadEntry(entry);
const createKafka = (cluster: Cluster): Kafka =>
  new Kafka({ brokers: cluster.brokers, logLevel: logLevel.NOTHING });

describe('startCluster', () => {
  const directory = temporaryDirectory();

  it('starts a schema registry on request', async () => {
    await using cluster = await open({ brokers: 1, schemaRegistry: true });
    const request = { method: 'POST', body: JSON.stringify({ schema: '"string"' }) };
    const response = await fetch(`${cluster.schemaRegistryUrl}/subjects/orders-value/versions`, request);
    assert.partialDeepStrictEqual(await response.json(), { id: 1, version: 1 });
    await using plain = await open({ brokers: 1 });
    assert.throws(() => plain.schemaRegistryUrl, /schemaRegistry: true/);
  });

  it('creates topics with their configs, and stops when it is disposed', async () => {
    const topics = {
      orders: { partitions: 2, configs: { 'cleanup.policy': 'compact', 'min.insync.replicas': 2 } },
      payments: { replicationFactor: 1 },
    };
    let bootstrap = '';
    {
      await using cluster = await open({ brokers: 2, topics });
      bootstrap = cluster.bootstrapServers;
      assert.match(bootstrap, /^127\.0\.0\.1:\d+,127\.0\.0\.1:\d+$/);
      const admin = createKafka(cluster).admin();
      await admin.connect();
      const result = await admin.fetchTopicMetadata({ topics: ['orders', 'payments'] });
      const sizes = result.topics.map(
        ({ name, partitions }) => `${name}: ${partitions.length} x ${partitions[0]?.replicas.length}`,
      );
      assert.deepEqual(sizes.sort(), ['orders: 2 x 2', 'payments: 3 x 1']);
      const resources = [{ type: 2, name: 'orders', configNames: ['cleanup.policy', 'min.insync.replicas'] }];
      const described = await admin.describeConfigs({ resources, includeSynonyms: false });
      const values = described.resources[0]?.configEntries.map(({ configValue }) => configValue);
      assert.deepEqual(values?.sort(), ['2', 'compact']);
      await admin.disconnect();
    }
    const stopped = new Kafka({ brokers: [bootstrap], retry: { retries: 0 }, logLevel: logLevel.NOTHING });
    await assert.rejects(stopped.admin().connect());
  });

  it('kills, stops and restarts brokers, and waits until they are ready', async () => {
    await using cluster = await open({ brokers: 3 });
    let admin = createKafka(cluster).admin();
    await admin.connect();
    const brokerCount = async (): Promise<number> => {
      // Windows can report a closed connection only at the next request, which KafkaJS does not repeat.
      if (process.platform === 'win32') {
        await admin.disconnect();
        admin = createKafka(cluster).admin();
        await admin.connect();
      }
      return (await admin.describeCluster()).brokers.length;
    };
    await cluster.kill(2);
    await cluster.start(2);
    assert.equal(await brokerCount(), 3);
    await cluster.stop(3);
    assert.equal(await brokerCount(), 2);
    await cluster.start(3);
    assert.equal(await brokerCount(), 3);
    await admin.disconnect();
    await assert.rejects(cluster.kill(4), /no broker 4/);
  });

  it('rejects start(broker) only if that broker does not become ready', async () => {
    const restartWithSlow = async (slowBroker: number): Promise<void> => {
      await using cluster = await open({ brokers: 3 });
      await cluster.stop(2);
      await cluster.slow(slowBroker, 10_000);
      await cluster.start(2);
    };
    await Promise.all([
      assert.rejects(restartWithSlow(2), /Broker 2 was not ready within 10000 ms.*heal\(\)/),
      restartWithSlow(3),
    ]);
  });

  it('starts brokers one after the other when there is no majority', async () => {
    await using cluster = await open({ brokers: 3 });
    for (const broker of [1, 2, 3]) await cluster.kill(broker);
    for (const broker of [1, 2, 3]) await cluster.start(broker);
    const admin = createKafka(cluster).admin();
    await admin.connect();
    assert.equal((await admin.describeCluster()).brokers.length, 3);
    await admin.disconnect();
  });

  it('isolates a broker until it is healed, and slows down another one', async () => {
    await using cluster = await open({ brokers: 3 });
    const admin = createKafka(cluster).admin();
    await admin.connect();
    const waitForBrokerCount = (count: number) =>
      eventually(
        `${count} brokers`,
        async () => (await admin.describeCluster()).brokers.length === count || undefined,
      );
    await cluster.slow(2, 20);
    await cluster.isolate(3);
    await waitForBrokerCount(2);
    await cluster.heal();
    await waitForBrokerCount(3);
    await admin.disconnect();
    await assert.rejects(cluster.isolate(4), /no broker 4/);
  });

  it('injects a fault the given number of times, or until it is healed', async () => {
    await using cluster = await open({ brokers: 1, topics: { orders: { partitions: 1 } } });
    const client = new Kafka({
      brokers: cluster.brokers,
      retry: { retries: 0 },
      logLevel: logLevel.NOTHING,
    });
    const producer = client.producer();
    await producer.connect();
    const send = () => producer.send({ topic: 'orders', messages: [{ value: 'a' }] });
    await cluster.fault({ api: 'Produce', error: 'NOT_ENOUGH_REPLICAS', times: 1 });
    await assert.rejects(send(), /replicas/);
    await send();
    await cluster.fault({ api: 'Produce', error: 'NOT_ENOUGH_REPLICAS' });
    await cluster.heal();
    await send();
    for (const effect of ['disconnect', 'dropResponse']) {
      await cluster.fault({ api: 'Produce', [effect]: true, times: 1 });
      await assert.rejects(send(), /Closed connection/, effect);
      await cluster.heal();
      await send();
    }
    await producer.disconnect();
    await assert.rejects(cluster.fault({ api: 'Produce' }), TypeError);
    await assert.rejects(cluster.fault({ api: 'Produce', error: 'NOT_AN_ERROR' }), /NOT_AN_ERROR/);
  });

  it('advances the clock by a week and stays available', async () => {
    const orders = { partitions: 1, configs: { 'retention.ms': 86_400_000 } };
    await using cluster = await open({ topics: { orders } });
    const client = createKafka(cluster);
    const admin = client.admin();
    const producer = client.producer();
    await Promise.all([admin.connect(), producer.connect()]);
    const range = async (): Promise<string> => {
      const [result] = await admin.fetchTopicOffsets('orders');
      return `${result?.low} to ${result?.high}`;
    };
    await producer.send({ topic: 'orders', messages: [{ value: 'a' }] });
    await cluster.advance('23h');
    assert.equal(await range(), '0 to 1');
    await cluster.advance('7d');
    assert.equal(await range(), '1 to 1');
    assert.equal((await admin.describeCluster()).brokers.length, 3);
    await producer.send({ topic: 'orders', messages: [{ value: 'b' }] });
    assert.equal(await range(), '1 to 2');
    const transactional = client.producer({
      transactionalId: 'shop',
      maxInFlightRequests: 1,
      idempotent: true,
    });
    await transactional.connect();
    const transaction = await transactional.transaction();
    await transaction.send({ topic: 'orders', messages: [{ value: 'c' }] });
    await cluster.advance('2m');
    await assert.rejects(transaction.commit(), /epoch|fenced/i);
    await assert.rejects(cluster.advance('soon'), /Not a duration: soon/);
    await Promise.all([admin, producer, transactional].map((connected) => connected.disconnect()));
  });

  it('serves TLS with the given certificate', async () => {
    const validity = { from: Date.now() - 60_000, to: Date.now() + 3_600_000 };
    const { key, cert } = createCertificate({ name: 'localhost', hosts: ['127.0.0.1'], ...validity });
    await using cluster = await open({ brokers: 1, tls: { key, cert } });
    const admin = new Kafka({
      brokers: cluster.brokers,
      ssl: { ca: cert },
      logLevel: logLevel.NOTHING,
    }).admin();
    await admin.connect();
    assert.equal((await admin.describeCluster()).brokers.length, 1);
    await admin.disconnect();
    await assert.rejects(open({ tls: { key, cert: 'no certificate' } }), /PEM|certificate/i);
  });

  it('authenticates users and enforces ACLs', async () => {
    const users = { admin: 'root', anna: 'secret' };
    const sasl = { mechanisms: ['SCRAM-SHA-256'], users } as const;
    await using cluster = await open({ brokers: 1, sasl, authorizer: { superUsers: ['admin'] } });
    const create = async (username: keyof typeof users, password: string): Promise<boolean> => {
      const login = { mechanism: 'scram-sha-256', username, password } as const;
      const options = {
        brokers: cluster.brokers,
        sasl: login,
        retry: { retries: 0 },
        logLevel: logLevel.NOTHING,
      };
      const admin = new Kafka(options).admin();
      try {
        await admin.connect();
        return await admin.createTopics({ topics: [{ topic: 'orders' }] });
      } finally {
        await admin.disconnect();
      }
    };
    await assert.rejects(create('admin', 'wrong'), /SASL|authentication/i);
    await assert.rejects(create('anna', users.anna), /authorized|errors/i);
    assert.equal(await create('admin', users.admin), true);
  });

  it('restores its state from a data directory', async () => {
    const options = { brokers: 1, dataDirectory: join(directory(), 'kept') };
    const first = await open({ ...options, topics: { orders: {} } });
    await first.stop();
    await first.stop();
    await using second = await open(options);
    const admin = createKafka(second).admin();
    await admin.connect();
    assert.deepEqual(await admin.listTopics(), ['orders']);
    await admin.disconnect();
  });

  it('waits a minute for a slow start by default', async () => {
    const openAfter = (elapsedMs: number): Promise<Cluster> => {
      mock.timers.enable({ apis: ['setTimeout'] });
      try {
        const opening = open({ brokers: 1 });
        mock.timers.tick(elapsedMs);
        return opening;
      } finally {
        mock.timers.reset();
      }
    };
    await using cluster = await openAfter(59_999);
    assert.equal(cluster.brokers.length, 1);
    await assert.rejects(openAfter(60_000), /did not start within 60000 ms/);
  });

  it('reports why it cannot start', async () => {
    await assert.rejects(open({ brokers: 0 }), /brokers must be a whole number from 1 to 9, not 0/);
    await assert.rejects(open({ topics: { 'not a name': {} } }), /not a name/);
    const entryWithoutWorker = join(directory(), 'index.cjs');
    copyFileSync(entry, entryWithoutWorker);
    await assert.rejects(loadEntry(entryWithoutWorker).startCluster(), /worker\.cjs/);
    await assert.rejects(open({ startTimeoutMs: 1 }), /did not start within 1 ms/);
    await assert.rejects(open({ sasl: { mechanisms: ['PLAIN'] } }), /sasl\.users is empty/);
  });
});
