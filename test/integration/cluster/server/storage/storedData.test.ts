/**
 * Tests real data directories. Data from earlier releases loads completely, and acknowledged data survives a
 * crash.
 */

import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Kafka, logLevel } from 'kafkajs';
import type { ServerOptions } from '../../../../../src/cluster/server/control.ts';
import { copyOldSave } from '../../../../../src/cluster/server/storage/copyOldSave.ts';
import {
  accounts,
  committed,
  contract,
  groupId,
  orders,
  payments,
  releases,
  storedForms,
} from '../../../../storedData/contents.ts';
import { unpack } from '../../../../storedData/packed.ts';
import { until } from '../../../../storedData/rawClient.ts';
import { type StoredCluster, startStoredCluster } from '../../../../storedData/startStoredCluster.ts';
import { temporaryDirectory } from '../../../../unit/cluster/server/storage/temporaryDirectory.ts';

const expectedOrders = orders.rounds.flat().map((value, offset) => `${offset}:${value}`);
/** The last message of each key. */
const latest = new Map(accounts.rounds.flat().map((value) => [value.split('=')[0], value]));

describe('stored data', () => {
  const running: StoredCluster[] = [];
  // Hooks run in this order, so the clusters stop before their directory is removed.
  afterEach(() => Promise.all(running.splice(0).map((cluster) => cluster.close())));
  const directory = temporaryDirectory();

  const start = async (
    source = directory(),
    options: Partial<ServerOptions> = {},
  ): Promise<StoredCluster> => {
    const cluster = await startStoredCluster(source, options);
    running.push(cluster);
    return cluster;
  };

  async function convertSave(): Promise<string> {
    const target = join(directory(), 'converted');
    await copyOldSave({ to: 'directory', file: join(directory(), 'saved'), directory: target }, assert.fail);
    return target;
  }

  for (const fixture of ['stopped', 'killed', 'oldest-stopped', 'oldest-killed']) {
    it(`loads all data of a format 1 cluster: ${fixture}`, async () => {
      unpack(`format-1-${fixture}`, directory());
      // The second round loads the files that the first round wrote.
      for (let round = 0; round < 2; round++) {
        const cluster = await start();
        await assertAllData(cluster);
        assert.deepEqual(recoveryReports(cluster), []);
        await cluster.close();
      }
    });
  }

  it('loads all data and schemas of a format 1 cluster with a registry', async () => {
    unpack('format-1-registry', directory());
    await assertAllDataAndSchemas(await start(directory(), { schemaRegistryPort: 0 }));
  });

  it('loads all data and schemas of a saved in-memory cluster', async () => {
    unpack('format-1-memory', directory());
    await assertAllDataAndSchemas(await start(await convertSave(), { schemaRegistryPort: 0 }));
  });

  for (const [release, format] of Object.entries(releases))
    for (const form of storedForms)
      it(`loads the messages, transactions, offsets and schemas of release ${release}: ${form}`, async () => {
        unpack(`format-${format}-${release}-${form}`, directory());
        const source = form === 'memory' ? await convertSave() : directory();
        const cluster = await start(source, { schemaRegistryPort: 0 });
        await assertAllDataAndSchemas(cluster, ['__transaction_state', payments.name]);
        await assertTransactions(cluster);
        assert.deepEqual(recoveryReports(cluster), []);
        if (contract.absentIn.includes(release)) return;
        const response = await fetch(`${cluster.registryUrl}/subjects/${contract.subject}/versions/1`);
        assert.partialDeepStrictEqual(await response.json(), { ruleSet: contract.ruleSet });
      });

  const metadata = '__cluster_metadata-0';
  const oldSegment = 'node-1/orders-0/00000000000000000000.log';
  const damages: Readonly<Record<string, () => Promise<void>>> = {
    'a byte of one metadata log has changed': () =>
      flipBit(join(directory(), 'node-1', metadata, `${'0'.repeat(20)}.log`)),
    'two brokers have no metadata any more': async () => {
      for (const node of ['node-2', 'node-3'])
        await rm(join(directory(), node, metadata), { recursive: true });
    },
    'a byte of an old segment has changed': () => flipBit(join(directory(), oldSegment)),
    'an old segment and the folder of another topic are missing': async () => {
      await rm(join(directory(), oldSegment));
      await rm(join(directory(), 'node-1/accounts-0'), { recursive: true });
    },
  };
  for (const [description, damage] of Object.entries(damages)) {
    it(`loads all data when ${description}`, async () => {
      unpack('format-1-stopped', directory());
      await damage();
      await assertAllData(await start());
    });
  }

  it('restores topics and groups if no broker has metadata, and reports it', async () => {
    unpack('format-1-killed', directory());
    for (const node of ['node-1', 'node-2', 'node-3'])
      await rm(join(directory(), node, metadata), { recursive: true });
    const cluster = await start();
    assert.deepEqual(await cluster.wire.read(orders.name), expectedOrders);
    assert.equal(await cluster.wire.committed(groupId, orders.name), committed);
    assert.deepEqual(await cluster.wire.configs(orders.name), {
      'retention.ms': '-1',
      'retention.bytes': '-1',
    });
    assert.match(
      recoveryReports(cluster).join(),
      /the metadata was damaged on all brokers: topics restored .*orders/,
    );
  });

  it('moves unknown directories aside, and restores them on request', async () => {
    unpack('format-1-stopped', directory());
    for (const node of ['node-1', 'node-2']) {
      const stray = join(directory(), node, 'forgotten-0');
      cpSync(join(directory(), node, 'orders-0'), stray, { recursive: true });
      await writeFile(join(stray, 'partition.metadata'), 'version: 0\ntopic_id: KhO9arq8kuLj1Hsp48vkng\n');
    }
    const cluster = await start();
    assert.deepEqual(await cluster.wire.topics(), ['__consumer_offsets', accounts.name, orders.name]);
    assert.match(recoveryReports(cluster).join(), /moved aside to forgotten-0\.1-stray/);
    await cluster.close();
    const storage = { directory: directory(), flush: 'os', restoresStrays: true } as const;
    const restarted = await start(directory(), { storage });
    assert.deepEqual(await restarted.wire.read('forgotten'), expectedOrders);
    await assertAllData(restarted, ['forgotten']);
  });

  it('starts with newer features disabled, and persists a feature upgrade', async () => {
    unpack('format-1-stopped', directory());
    const cluster = await start();
    assert.equal(await cluster.wire.feature('streams.version'), 0);
    await cluster.wire.setFeature('streams.version', 1);
    await cluster.close();
    assert.equal(await (await start()).wire.feature('streams.version'), 1);
  });

  for (const form of storedForms)
    it(`raises share.version of release 0.17.0 once, so that a later downgrade remains: ${form}`, async () => {
      unpack(`format-1-0.17.0-${form}`, directory());
      const source = form === 'memory' ? await convertSave() : directory();
      // The next start reads the brokers' registrations from a snapshot.
      const configs = { 'metadata.log.max.record.bytes.between.snapshots': '1' };
      const cluster = await start(source, { configs });
      assert.equal(await cluster.wire.feature('share.version'), 2);
      await cluster.wire.setFeature('share.version', 1);
      await cluster.close();
      assert.equal(await (await start(source)).wire.feature('share.version'), 1);
    });

  it('has persisted the initial topics when the cluster reports that it is ready', async () => {
    const cluster = await start(join(directory(), 'a'), { topics: [{ name: 'first', partitions: 2 }] });
    // The copy has the files that a crash at this moment would leave.
    cpSync(join(directory(), 'a'), join(directory(), 'b'), { recursive: true });
    await cluster.close();
    const restarted = await start(join(directory(), 'b'));
    assert.deepEqual(await restarted.wire.topics(), ['first']);
  });
});

/** Returns the log lines about data that was lost or repaired at startup. */
function recoveryReports({ lines }: StoredCluster): readonly string[] {
  return lines.filter((line) => /^broker \d+: /.test(line));
}

async function flipBit(path: string): Promise<void> {
  const bytes = await readFile(path);
  const middle = bytes.length >> 1;
  bytes.writeUInt8(bytes.readUInt8(middle) ^ 4, middle);
  await writeFile(path, bytes);
}

async function assertAllDataAndSchemas(
  cluster: StoredCluster,
  extraTopics: readonly string[] = [],
): Promise<void> {
  await assertAllData(cluster, ['_schemas', ...extraTopics]);
  const read = async (path: string): Promise<unknown> =>
    (await fetch(`${cluster.registryUrl}${path}`)).json();
  assert.partialDeepStrictEqual(await read('/subjects/orders-value/versions/1'), {
    id: 1,
    schema: '"string"',
  });
  assert.partialDeepStrictEqual(await read('/config/orders-value'), { compatibilityLevel: 'FORWARD' });
}

/** KafkaJS reads only committed messages. Its producer continues with the stored transactional ID. */
async function assertTransactions({ wire, port }: StoredCluster): Promise<void> {
  assert.equal(await wire.committed(groupId, payments.name), 3);
  const kafka = new Kafka({ brokers: [`127.0.0.1:${port}`], logLevel: logLevel.NOTHING });
  const producer = kafka.producer({ transactionalId: payments.transactionalId, maxInFlightRequests: 1 });
  const consumer = kafka.consumer({ groupId: 'audit', maxWaitTimeInMs: 50 });
  const values: string[] = [];
  try {
    await producer.connect();
    const transaction = await producer.transaction();
    await transaction.send({ topic: payments.name, messages: [{ value: 'last' }] });
    await transaction.commit();
    await consumer.subscribe({ topic: payments.name, fromBeginning: true });
    await consumer.run({ eachMessage: async ({ message }) => void values.push(String(message.value)) });
    await until('the last message', async () => values.includes('last') || undefined);
  } finally {
    await Promise.all([producer.disconnect(), consumer.disconnect()]);
  }
  assert.deepEqual(values, ['paid-0', 'paid-2', 'last']);
}

async function assertAllData({ wire }: StoredCluster, extraTopics: readonly string[] = []): Promise<void> {
  assert.deepEqual(
    await wire.topics(),
    ['__consumer_offsets', accounts.name, ...extraTopics, orders.name].sort(),
  );
  assert.deepEqual(await wire.read(orders.name), expectedOrders);
  const values = (await wire.read(accounts.name)).map((record) => record.slice(record.indexOf(':') + 1));
  assert.deepEqual(new Map(values.map((value) => [value.split('=')[0], value])), latest);
  assert.equal(await wire.committed(groupId, orders.name), committed);
  for (const { name, configs } of [orders, accounts]) {
    const stored = await wire.configs(name);
    assert.deepEqual(stored, configs);
  }
}
