/** Tests the automatic save with real brokers and files. The tests run its checks instead of its timer. */
import assert from 'node:assert/strict';
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import type { FileHandle } from 'node:fs/promises';
import { dirname } from 'node:path';
import { mock } from 'node:test';
import kafkajs from 'kafkajs';
import { backgroundPath, temporaryPath } from '../../../../../src/base/storedData/memoryFilePaths.ts';
import { readSaveSummary } from '../../../../../src/base/storedData/saveSummary.ts';
import { autoSaveCheckIntervalMs } from '../../../../../src/cluster/server/storage/autoSave.ts';
import { deleteTopicsApi } from '../../../../../src/formats/protocol/messages/deleteTopics.ts';
import { toSnapshotPath } from '../../../../../src/services/clusters/embedded/dataPaths.ts';
import { connectRaw } from '../../../../bench/rawConnection.ts';
import { until } from '../../../../storedData/rawClient.ts';
import { temporaryDirectory } from '../../../../unit/cluster/server/storage/temporaryDirectory.ts';
import { createFileError, useFileSystemDoubles } from '../../../../unit/fileSystemDoubles.ts';
import { LifecycleFaults } from './lifecycleFaults.ts';
import { TestWindow } from './testWindow.ts';

describe('the automatic save of a cluster in memory', () => {
  const fileSystem = useFileSystemDoubles();
  let window: TestWindow;
  let faults: LifecycleFaults;
  let file: string;
  let check: () => unknown;
  let onOpen: ((handle: FileHandle) => unknown) | undefined;
  afterEach(async () => {
    mock.restoreAll();
    await window.run('close');
  });
  const root = temporaryDirectory();

  beforeEach(() => {
    window = new TestWindow(root());
    faults = new LifecycleFaults(window, fileSystem);
    file = window.paths.memoryFile;
    onOpen = undefined;
    const { setInterval } = globalThis;
    mock.method(globalThis, 'setInterval', (callback: () => unknown, intervalMs: number) => {
      if (intervalMs !== autoSaveCheckIntervalMs) return setInterval(callback, intervalMs);
      check = callback;
      return setInterval(() => {}, intervalMs);
    });
    fileSystem.intercept('open', (call, args) => {
      if (args[0] !== backgroundPath(file) || onOpen === undefined) return call(...args);
      return (call(...args) as Promise<FileHandle>).then(async (handle) => {
        await onOpen?.(handle);
        return handle;
      });
    });
  });

  async function startAndPublish(): Promise<void> {
    await window.run('start');
    await window.client.createTopic('orders', {});
    await window.client.produce('orders', ['a']);
  }

  /** Runs enough checks for exactly one save. */
  async function pause(): Promise<void> {
    for (let count = 0; count < 4; count++) await check();
  }

  async function crashAndStart(): Promise<void> {
    await faults.killDuring(0, async () => {});
    assert.deepEqual(await window.open(), ['notSaved']);
    assert.deepEqual(await window.run('start'), []);
  }

  function connect(): kafkajs.Kafka {
    return new kafkajs.Kafka({
      brokers: [...window.embedded.bootstrapServers],
      logLevel: kafkajs.logLevel.NOTHING,
    });
  }

  const readSummary = () => readSaveSummary(dirname(file));

  it('restores messages and offsets after a crash, and reports the crash', async () => {
    await startAndPublish();
    await window.client.commit('billing', 'orders', 1);
    await pause();
    await window.client.produce('orders', ['lost']);
    await crashAndStart();
    assert.deepEqual(await window.client.read('orders'), ['0:a']);
    assert.equal(await window.client.committed('billing', 'orders'), 1);
  });

  it('does not save an unused cluster, but saves a new topic', async () => {
    await window.run('start');
    await pause();
    assert.ok(!existsSync(file));
    await window.client.createTopic('orders', {});
    await pause();
    assert.ok(existsSync(file));
  });

  it('saves a deletion by the user at the next check, and later changes as usual', async () => {
    await startAndPublish();
    await pause();
    await window.client.createTopic('payments', {});
    const [address = ''] = window.embedded.bootstrapServers;
    const connection = connectRaw(address, 'eddy');
    await connection.request(deleteTopicsApi, 5, { topicNames: ['orders'], timeoutMs: 5_000 });
    connection.close();
    await check();
    await window.client.createTopic('lost', {});
    await check();
    await crashAndStart();
    assert.deepEqual(await window.client.topics(), ['payments']);
  });

  it('waits for the seed files, because a restored cluster does not run them again', async () => {
    window.seed = async () => {
      await window.client.createTopic('orders', {});
      await window.client.produce('orders', ['a']);
      await pause();
    };
    assert.deepEqual(await window.run('start'), []);
    assert.ok(!existsSync(file));
    window.seed = undefined;
    await pause();
    await crashAndStart();
    assert.deepEqual(await window.client.read('orders'), ['0:a']);
  });

  it('ignores reads and repeated commits, but not a new offset', async () => {
    await startAndPublish();
    await window.client.commit('billing', 'orders', 1);
    await pause();
    const saved = readFileSync(file);
    await window.client.read('orders');
    await window.client.commit('billing', 'orders', 1);
    await pause();
    assert.ok(readFileSync(file).equals(saved));
    await window.client.commit('billing', 'orders', 0);
    await pause();
    await crashAndStart();
    assert.equal(await window.client.committed('billing', 'orders'), 0);
  });

  it('has the messages that a killed broker has missed', async () => {
    window.settings.brokers = 3;
    await startAndPublish();
    await window.embedded.changeNode({ type: 'killNode', nodeId: 3 });
    await window.client.produce('orders', ['b']);
    await pause();
    await crashAndStart();
    assert.deepEqual(await window.client.read('orders'), ['0:a', '1:b']);
  });

  it('restores an open transaction, which the next producer aborts', async () => {
    const send = async (value: string, commits: boolean): Promise<void> => {
      const producer = connect().producer({ transactionalId: 'shop' });
      await producer.connect();
      const transaction = await producer.transaction();
      await transaction.send({ topic: 'orders', messages: [{ value }] });
      if (commits) await transaction.commit();
      await producer.disconnect();
    };
    await startAndPublish();
    await send('open', false);
    await pause();
    await crashAndStart();
    await send('b', true);
    assert.equal((await window.client.read('orders'))[1], '1:open');
    const values: string[] = [];
    const consumer = connect().consumer({ groupId: 'billing', maxWaitTimeInMs: 50 });
    await consumer.subscribe({ topic: 'orders', fromBeginning: true });
    await consumer.run({ eachMessage: async ({ message }) => void values.push(String(message.value)) });
    await until('the last message', async () => values.includes('b') || undefined).finally(() =>
      consumer.disconnect(),
    );
    assert.deepEqual(values, ['a', 'b']);
  });

  it('serves clients while it writes, and saves the state from its start', async () => {
    await startAndPublish();
    onOpen = () => window.client.produce('orders', ['b']);
    await pause();
    assert.deepEqual(await window.client.read('orders'), ['0:a', '1:b']);
    await crashAndStart();
    assert.deepEqual(await window.client.read('orders'), ['0:a']);
  });

  it('keeps the previous save and its time after each kind of failure', async () => {
    await startAndPublish();
    await pause();
    const previous = [readFileSync(file), await readSummary()];
    await window.client.produce('orders', ['b']);
    await faults.withFullDisk(0, pause);
    onOpen = (handle) => Object.assign(handle, { writev: async () => ({ bytesWritten: 1 }) });
    await pause();
    onOpen = (handle) => Object.assign(handle, { sync: () => Promise.reject(createFileError('EIO')) });
    await pause();
    onOpen = undefined;
    fileSystem.fail('rename', /\.saving$/, 'EIO', 1);
    await pause();
    assert.deepEqual([readFileSync(file), await readSummary()], previous);
    assert.ok(!existsSync(backgroundPath(file)));
    assert.deepEqual(await window.run('start'), []);
    fileSystem.fail('rename', /\.saving$/, 'EBUSY', 1);
    await pause();
    await crashAndStart();
    assert.deepEqual(await window.client.read('orders'), ['0:a', '1:b']);
  });

  it('ignores and deletes the file of an interrupted save', async () => {
    await startAndPublish();
    await pause();
    writeFileSync(backgroundPath(file), 'half a file');
    await crashAndStart();
    assert.deepEqual(await window.client.read('orders'), ['0:a']);
    assert.ok(!existsSync(backgroundPath(file)));
  });

  it('replaces a save that still has its temporary name', async () => {
    await startAndPublish();
    await pause();
    renameSync(file, temporaryPath(file));
    await window.client.produce('orders', ['b']);
    await pause();
    await crashAndStart();
    assert.deepEqual(await window.client.read('orders'), ['0:a', '1:b']);
  });

  it('saves a restored snapshot', async () => {
    const path = toSnapshotPath(window.paths.snapshotDirectory, 'before');
    await startAndPublish();
    await window.embedded.manageData({ type: 'saveSnapshot', path });
    await window.embedded.manageData({ type: 'restoreSnapshot', path });
    await pause();
    await crashAndStart();
    assert.deepEqual(await window.client.read('orders'), ['0:a']);
  });

  for (const command of ['stop', 'close'] as const) {
    it(`neither delays nor replaces the save of a ${command}`, async () => {
      await startAndPublish();
      let ended: Promise<unknown> | undefined;
      onOpen = async () => {
        await window.client.produce('orders', ['b']);
        ended = window.run(command);
        await until('the final save', readSummary);
      };
      await pause();
      await ended;
      assert.equal((await readSummary())?.cause, command);
      await window.run('start');
      assert.deepEqual(await window.client.read('orders'), ['0:a', '1:b']);
    });
  }

  for (const action of ['resetMessages', 'stop'] as const) {
    it(`does not save the messages that ${action} deletes meanwhile`, async () => {
      await startAndPublish();
      let deleted: Promise<unknown> | undefined;
      onOpen = () => {
        deleted = window.embedded[action]();
      };
      await pause();
      assert.ok(deleted);
      await deleted;
      assert.deepEqual([file, backgroundPath(file)].filter(existsSync), []);
    });
  }
});
