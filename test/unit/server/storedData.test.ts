/**
 * Data directories on real files: those of earlier releases open whole, and what was promised is there after
 * a crash.
 */
import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { ServerOptions } from '../../../src/server/control.ts';
import { accounts, committed, groupId, orders } from '../../storedData/contents.ts';
import { unpack } from '../../storedData/packed.ts';
import { type StoredCluster, startStoredCluster } from '../../storedData/startStoredCluster.ts';
import { temporaryDirectory } from './temporaryDirectory.ts';

const expectedOrders = orders.rounds.flat().map((value, offset) => `${offset}:${value}`);
/** The last message of each key. */
const latest = new Map(accounts.rounds.flat().map((value) => [value.split('=')[0], value]));

describe('Stored data', () => {
  const directory = temporaryDirectory();
  const running: StoredCluster[] = [];
  afterEach(() => Promise.all(running.splice(0).map((cluster) => cluster.close())));

  const start = async (path = directory(), options: Partial<ServerOptions> = {}): Promise<StoredCluster> => {
    const cluster = await startStoredCluster(path, options);
    running.push(cluster);
    return cluster;
  };

  for (const shutdown of ['stopped', 'killed']) {
    it(`of format 1 opens whole after it was ${shutdown}`, async () => {
      unpack(`format-1-${shutdown}`, directory());
      // What it writes then, it opens as well.
      for (let round = 0; round < 2; round++) {
        const cluster = await start();
        await assertAllData(cluster);
        assert.deepEqual(recoveryReports(cluster), []);
        await cluster.close();
      }
    });
  }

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
    it(`opens whole when ${description}`, async () => {
      unpack('format-1-stopped', directory());
      await damage();
      await assertAllData(await start());
    });
  }

  it('has its topics and groups when no broker has metadata any more, and says so', async () => {
    unpack('format-1-killed', directory());
    for (const node of ['node-1', 'node-2', 'node-3'])
      await rm(join(directory(), node, metadata), { recursive: true });
    const cluster = await start();
    assert.deepEqual(await cluster.wire.read(orders.name), expectedOrders);
    assert.equal(await cluster.wire.committed(groupId, orders.name), committed);
    assert.deepEqual(await cluster.wire.configs(orders.name), { 'retention.ms': '-1' });
    assert.match(
      recoveryReports(cluster).join(),
      /the metadata was damaged on all brokers: topics restored .*orders/,
    );
  });

  it('keeps folders that nobody knows, and takes them in again when it is asked to', async () => {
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

  it('begins without features that are newer, and keeps them once they are raised', async () => {
    unpack('format-1-stopped', directory());
    const cluster = await start();
    assert.equal(await cluster.wire.feature('streams.version'), 0);
    await cluster.wire.raiseFeature('streams.version', 1);
    await cluster.close();
    assert.equal(await (await start()).wire.feature('streams.version'), 1);
  });

  it('has the first topics as soon as the cluster says that it is ready', async () => {
    const cluster = await start(join(directory(), 'a'), { topics: [{ name: 'first', partitions: 2 }] });
    // As a crash at this moment would leave it.
    cpSync(join(directory(), 'a'), join(directory(), 'b'), { recursive: true });
    await cluster.close();
    const restarted = await start(join(directory(), 'b'));
    assert.deepEqual(await restarted.wire.topics(), ['first']);
  });
});

/** What its start has lost or mended. */
function recoveryReports({ lines }: StoredCluster): readonly string[] {
  return lines.filter((line) => /^broker \d+: /.test(line));
}

async function flipBit(path: string): Promise<void> {
  const bytes = await readFile(path);
  const middle = bytes.length >> 1;
  bytes.writeUInt8(bytes.readUInt8(middle) ^ 4, middle);
  await writeFile(path, bytes);
}

async function assertAllData({ wire }: StoredCluster, extraTopics: readonly string[] = []): Promise<void> {
  assert.deepEqual(await wire.topics(), ['__consumer_offsets', accounts.name, ...extraTopics, orders.name]);
  assert.deepEqual(await wire.read(orders.name), expectedOrders);
  const values = (await wire.read(accounts.name)).map((record) => record.slice(record.indexOf(':') + 1));
  assert.deepEqual(new Map(values.map((value) => [value.split('=')[0], value])), latest);
  assert.equal(await wire.committed(groupId, orders.name), committed);
  for (const { name, configs } of [orders, accounts]) {
    const stored = await wire.configs(name);
    assert.deepEqual(stored, configs);
  }
}
