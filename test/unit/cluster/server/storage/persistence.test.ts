// @slow

import assert from 'node:assert/strict';
import { mkdir, readdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Disk } from '../../../../../src/cluster/broker/disk.ts';
import { defaultLogConfig } from '../../../../../src/cluster/broker/log/logConfig.ts';
import { Persistence } from '../../../../../src/cluster/server/storage/persistence.ts';
import { StorageError } from '../../../../../src/cluster/server/storage/storageError.ts';
import { useFileSystemDoubles } from '../../../fileSystemDoubles.ts';
import { createBatch, noon } from '../../broker/log/batches.ts';
import { temporaryDirectory } from './temporaryDirectory.ts';

const orders = { id: 'KhO9arq8kuLj1Hsp48vkng', name: 'orders' };
const nodes = [1, 2, 3];

describe('Persistence', () => {
  const fileSystem = useFileSystemDoubles();
  const directory = temporaryDirectory();
  const open = (nodeIds = nodes, lines: string[] = []): Promise<Persistence> =>
    Persistence.open({ directory: directory(), flush: 'os' }, nodeIds, (line) => lines.push(line));

  /** Opens the log of partition 0 of `orders` on the given broker. */
  const openLog = (persistence: Persistence, node = 1) =>
    persistence.disk(node).openLog(orders, 0, defaultLogConfig).log;

  it('runs callbacks in order, after the preceding operations are written', async () => {
    const persistence = await open();
    await new Promise<void>((resolve) => {
      persistence.startWriting();
      persistence.whenWritten(resolve);
    });
    const calls: string[] = [];
    openLog(persistence).appendAsLeader(createBatch('a'), 0, noon, 'client');
    persistence.whenWritten(() => calls.push('first'));
    persistence.whenWritten(() => calls.push('second'));
    assert.equal(calls.length, 0);
    persistence.startWriting();
    await persistence.close();
    assert.deepEqual(calls, ['first', 'second']);
    persistence.whenWritten(() => calls.push('at once'));
    assert.equal(calls.length, 3);
  });

  it('restores the cluster ID, logs, quorum state and high watermarks', async () => {
    const before = await open();
    for (const node of nodes) openLog(before, node).appendAsLeader(createBatch('a', 'b'), 3, noon, 'client');
    before.disk(2).saveQuorumState({ epoch: 5, votedId: 2, leaderId: -1 });
    before.disk(1).saveHighWatermark(orders.id, 0, 2);
    Disk.closeAll(nodes.map((node) => before.disk(node)));
    await before.close();
    const after = await open();
    assert.equal(after.clusterId, before.clusterId);
    assert.equal(openLog(after, 3).logEndOffset, 2);
    assert.deepEqual(openLog(after, 3).epochs.entries, [{ epoch: 3, startOffset: 0 }]);
    assert.equal(after.disk(2).quorumState?.epoch, 5);
    assert.equal(after.disk(1).openLog(orders, 0, defaultLogConfig).highWatermark, 2);
    await after.close();
  });

  it('holds no recovered batches in memory', async () => {
    const before = await open();
    for (const node of nodes) {
      openLog(before, node).appendAsLeader(createBatch('a'), 3, noon, 'client');
      openLog(before, node).appendAsLeader(createBatch('b'), 3, noon, 'client');
    }
    await before.close();
    const after = await open();
    const buffers = nodes.flatMap((node) =>
      openLog(after, node).segments.flatMap((segment) => [...segment.buffers]),
    );
    assert.deepEqual(buffers, []);
    assert.deepEqual(
      nodes.map((node) => openLog(after, node).read(0, 1_000, 2, true).nextOffset),
      [2, 2, 2],
    );
    await after.close();
  });

  it('truncates a torn tail and logs it', async () => {
    const before = await open();
    openLog(before).appendAsLeader(createBatch('a'), 3, noon, 'client');
    await before.close();
    const file = join(directory(), 'node-1/orders-0/00000000000000000000.log');
    await writeFile(file, 'half a ba', { flag: 'a' });
    const lines: string[] = [];
    const after = await open(nodes, lines);
    assert.equal(openLog(after).logEndOffset, 1);
    assert.match(lines.join(), /broker 1: orders-0: truncated 9 bytes/);
    await after.close();
  });

  it('removes temporary files left by a crash', async () => {
    const before = await open();
    openLog(before).appendAsLeader(createBatch('a'), 3, noon, 'client');
    await before.close();
    const temporaryFiles = ['meta.properties.tmp', join('orders-0', 'partition.metadata.tmp')];
    for (const name of temporaryFiles) await writeFile(join(directory(), 'node-1', name), 'half a fi');
    await (await open()).close();
    const remaining = await readdir(join(directory(), 'node-1'), { recursive: true });
    assert.ok(remaining.includes(join('orders-0', 'partition.metadata')));
    assert.deepEqual(
      remaining.filter((name) => temporaryFiles.includes(name)),
      [],
    );
  });

  it('names the directory that cannot be created', async function () {
    if (process.platform !== 'linux') this.skip();
    await assert.rejects(
      Persistence.open({ directory: '/proc/x/y', flush: 'os' }, nodes, () => {}),
      {
        name: 'StorageError',
        code: 'ENOENT',
        message: 'The data directory or a file in it does not exist and cannot be created. (/proc/x/y)',
      },
    );
  });

  it('rejects a different broker count or a foreign directory, and releases the lock', async () => {
    const before = await open();
    for (const node of nodes) before.disk(node).saveQuorumState({ epoch: 1, votedId: 1, leaderId: 1 });
    await before.close();
    await assert.rejects(
      open([1]),
      /^StorageError: The stored cluster has a broker count of 3\. Start it with the same count/,
    );
    await rm(join(directory(), 'node-2'), { recursive: true });
    await mkdir(join(directory(), 'node-2'));
    await writeFile(join(directory(), 'node-2/notes.txt'), 'of somebody else');
    await assert.rejects(open(), StorageError);
    assert.ok(!(await readdir(directory())).includes('.lock'));
  });

  it('names the directory that cannot be used, and the reason', async () => {
    await mkdir(join(directory(), 'node-1'));
    await writeFile(
      join(directory(), 'node-1/meta.properties'),
      'version=1\ncluster.id=c\nnode.id=2\ndirectory.id=d\n',
    );
    await assert.rejects(open(), (error) => {
      assert.ok(error instanceof StorageError && error.message.endsWith(`(${directory()})`));
      assert.match(error.message, /belongs to broker 2/);
      return true;
    });
  });

  for (const name of ['mkdir', 'open', 'readdir', 'readFile', 'rename', 'rm', 'stat', 'truncate'])
    it(`retries ${name} while a virus scanner holds a file`, async () => {
      const failures: StorageError[] = [];
      for (const code of ['EPERM', 'EBUSY', 'EACCES']) {
        fileSystem.fail(name, /node-1/, code, 1);
        const persistence = await open();
        persistence.setListener({ onDrain: () => {}, onError: (error) => failures.push(error) });
        openLog(persistence).appendAsLeader(createBatch(code), 3, noon, 'client');
        await persistence.close();
        assert.deepEqual(failures, []);
        const log = join(directory(), 'node-1/orders-0/00000000000000000000.log');
        await writeFile(log, 'half a ba', { flag: 'a' });
        await writeFile(`${log}.tmp`, '');
      }
      const after = await open();
      assert.equal(openLog(after).logEndOffset, 3);
      await after.close();
    });

  it('reports a write failure', async () => {
    const persistence = await open();
    const failures: StorageError[] = [];
    persistence.setListener({ onDrain: () => {}, onError: (error) => failures.push(error) });
    await writeFile(join(directory(), 'node-1'), 'in the way');
    persistence.startWriting();
    let wasCalled = false;
    persistence.whenWritten(() => {
      wasCalled = true;
    });
    await persistence.close();
    assert.equal(failures.length, 1);
    assert.equal(wasCalled, false);
  });
});
