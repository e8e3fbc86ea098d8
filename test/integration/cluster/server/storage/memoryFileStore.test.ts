/** Tests how the next process restores an in-memory cluster: completely, partially or not at all. */
import assert from 'node:assert/strict';
import { existsSync, readdirSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { cleanShutdownName } from '../../../../../src/cluster/broker/storage/nodeFiles.ts';
import type { ServerOptions } from '../../../../../src/cluster/server/control.ts';
import type { KafkaServer } from '../../../../../src/cluster/server/server.ts';
import { startCluster } from '../../../../../src/cluster/server/startCluster.ts';
import { MemoryFileStore } from '../../../../../src/cluster/server/storage/memoryFileStore.ts';
import { streamSnapshot, writeSnapshot } from '../../../../../src/cluster/server/storage/snapshotFile.ts';
import { RawClient } from '../../../../storedData/rawClient.ts';
import { temporaryDirectory } from '../../../../unit/cluster/server/storage/temporaryDirectory.ts';
import { useFileSystemDoubles } from '../../../../unit/fileSystemDoubles.ts';

const nodeIds = [1, 2, 3];

describe('MemoryFileStore', () => {
  const fileSystem = useFileSystemDoubles();
  const directory = temporaryDirectory();
  const file = (): string => join(directory(), 'memory', 'saved');
  let lines: string[] = [];
  let store: MemoryFileStore | undefined;
  let server: KafkaServer;

  /** Starts a cluster in the same way as the worker. */
  async function start(options: Partial<ServerOptions> = {}): Promise<RawClient> {
    lines = [];
    store = await MemoryFileStore.open(file(), nodeIds, (line) => lines.push(line));
    const brokers = { ports: [0, 0, 0], autoCreateTopics: true, defaultPartitions: 1, topics: [] };
    const defaults = { ...brokers, defaultReplicationFactor: 3, memoryLimitMebibytes: 256 };
    const onFailure = (error: unknown): never => {
      throw error;
    };
    const host = { onFailure, log: () => {}, memoryChanged: () => {}, disks: store?.disks };
    server = await startCluster({ ...defaults, ...options }, host);
    return new RawClient(server.nodes[0]?.port ?? 0);
  }

  async function stop(timeoutMs?: number): Promise<void> {
    const lineCount = lines.length;
    const finalState = await server.close();
    await store?.close(finalState, { timeoutMs });
    assert.deepEqual(lines.slice(lineCount), []);
  }

  it('restores topics, configs, messages and committed offsets', async () => {
    const before = await start();
    await before.createTopic('orders', { 'retention.ms': '12345678' });
    await before.createTopic('empty', {}, 5);
    await before.produce('orders', ['a', 'b', 'c']);
    await before.commit('shop', 'orders', 2);
    const { port } = server.nodes[0] ?? {};
    server.killNode(3);
    await before.produce('orders', ['d']);
    await stop();
    const after = await start({ ports: [port ?? 0, 0, 0] });
    assert.deepEqual(lines, []);
    assert.equal(existsSync(file()), true, 'the file remains after the restore');
    assert.deepEqual(await after.topics(), ['__consumer_offsets', 'empty', 'orders']);
    assert.deepEqual(await after.configs('orders'), { 'retention.ms': '12345678' });
    assert.deepEqual(await after.read('orders'), ['0:a', '1:b', '2:c', '3:d']);
    assert.equal(await after.committed('shop', 'orders'), 2);
    await after.produce('orders', ['e']);
    assert.equal((await after.read('orders')).at(-1), '4:e');
    await stop();
  });

  it('keeps the cluster ID', async () => {
    await start();
    const { clusterId } = server;
    await stop();
    await start();
    assert.equal(server.clusterId, clusterId);
    await stop();
  });

  it('exports running brokers as cleanly stopped', async () => {
    await start();
    const markers = [...server.exportData().values()].map((disk) => disk.smallFiles.has(cleanShutdownName));
    await stop();
    assert.deepEqual(markers, [true, true, true]);
  });

  it('copies nothing from a snapshot with unusable metadata', async () => {
    await start();
    const path = join(directory(), 'snapshot');
    const firstDisk = server.exportData().get(1) ?? assert.fail('no broker');
    writeSnapshot(path, new Map(nodeIds.map((nodeId) => [nodeId, firstDisk])));
    await stop();
    await assert.rejects(
      streamSnapshot(path, { nodeIds, limitBytes: 2 ** 30, log: () => {} }, () => assert.fail('copied')),
      /the cluster is unchanged.*belongs to broker 1/,
    );
  });

  it('reports messages that were not saved in time, and continues after their offsets', async () => {
    const before = await start();
    await before.createTopic('orders', {});
    await before.produce('orders', ['a', 'b', 'c']);
    await before.commit('shop', 'orders', 2);
    await stop(0);
    const after = await start();
    assert.deepEqual(lines, [
      'orders: the oldest 3 messages were not saved because of the time or size limit',
    ]);
    await after.produce('orders', ['d']);
    assert.deepEqual(await after.read('orders', 0, 3), ['3:d']);
    assert.equal(await after.committed('shop', 'orders'), 2);
    await stop();
  });

  it('ignores an incomplete file and reports it', async () => {
    const before = await start();
    await before.createTopic('orders', {});
    await stop();
    truncateSync(file(), statSync(file()).size - 1);
    const after = await start();
    assert.match(lines.join(), /^the previous cluster cannot be restored: The saved file is incomplete/);
    assert.deepEqual(await after.topics(), []);
    await stop();
  });

  it('restores a file that could not be renamed, instead of an older one', async () => {
    const before = await start();
    await before.createTopic('orders', {});
    await before.produce('orders', ['a']);
    writeFileSync(file(), 'an older file that could not be deleted');
    fileSystem.fail('rename', /saved/, 'EPERM');
    await stop();
    const after = await start();
    assert.deepEqual(lines, []);
    assert.deepEqual(await after.read('orders'), ['0:a']);
    assert.deepEqual(readdirSync(dirname(file())), ['.lock', 'saved', 'saved.tmp']);
    await stop();
  });

  it('does not start while the file is in use, and restores it afterwards', async () => {
    await (await start()).createTopic('orders', {});
    await stop();
    const endFailures = fileSystem.fail('open', /saved/, 'EBUSY');
    await assert.rejects(start(), { name: 'StorageError', code: 'EBUSY' });
    endFailures();
    fileSystem.fail('open', /saved/, 'EBUSY', 2);
    assert.deepEqual(await (await start()).topics(), ['orders']);
    await stop();
  });

  it('reports a save that cannot be deleted', async () => {
    await (await start()).createTopic('orders', {});
    await stop();
    fileSystem.fail('rm', /saved$/, 'EPERM');
    assert.deepEqual(await (await start()).topics(), ['orders']);
    store?.deleteFile();
    assert.match(lines.join(), /^the next start may restore outdated data/);
    await stop();
  });

  it('starts the cluster even if the file cannot be created', async () => {
    writeFileSync(join(directory(), 'memory'), 'a file where the directory should be');
    const client = await start();
    assert.match(lines.join(), /^the cluster data will be lost when this window closes: /);
    assert.deepEqual(await client.topics(), []);
    await stop();
  });
});
