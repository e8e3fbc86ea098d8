/** Tests which save of an in-memory cluster remains after a crash, a reset or a closing window. */
import assert from 'node:assert/strict';
import { existsSync, mkdirSync, utimesSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { toSnapshotPath } from '../../../../../src/services/clusters/embedded/dataPaths.ts';
import { unpack } from '../../../../storedData/packed.ts';
import { temporaryDirectory } from '../../../../unit/cluster/server/storage/temporaryDirectory.ts';
import { useFileSystemDoubles } from '../../../../unit/fileSystemDoubles.ts';
import { LifecycleFaults } from './lifecycleFaults.ts';
import { TestWindow } from './testWindow.ts';

describe('the last save of a cluster in memory', () => {
  const fileSystem = useFileSystemDoubles();
  let window: TestWindow;
  let faults: LifecycleFaults;
  afterEach(() => window.run('close'));
  const root = temporaryDirectory();

  beforeEach(() => {
    window = new TestWindow(root());
    faults = new LifecycleFaults(window, fileSystem);
  });

  async function publishAndReload(): Promise<void> {
    await window.run('start');
    await window.client.createTopic('orders', {});
    await window.client.produce('orders', ['a']);
    await window.reload();
  }

  async function crashAndStart(): Promise<void> {
    await faults.killDuring(0, async () => {});
    assert.deepEqual(await window.open(), ['notSaved']);
    assert.deepEqual(await window.run('start'), []);
  }

  it('survives a crash after a reload', async () => {
    await publishAndReload();
    utimesSync(window.paths.memoryFile, 0, 0);
    await crashAndStart();
    await crashAndStart();
    assert.deepEqual(await window.client.read('orders'), ['0:a']);
  });

  it('survives a start in another workspace, however old it is', async () => {
    const { memoryFile } = window.paths;
    const storage = dirname(dirname(memoryFile));
    const otherFile = join(
      dirname(dirname(storage)),
      'holiday',
      basename(storage),
      relative(storage, memoryFile),
    );
    mkdirSync(dirname(otherFile), { recursive: true });
    writeFileSync(otherFile, 'a save');
    utimesSync(otherFile, 0, 0);
    await window.run('start');
    assert.ok(existsSync(otherFile));
  });

  it('has the topics but not the messages after a reset', async () => {
    window.settings.brokers = 3;
    await publishAndReload();
    await window.embedded.resetMessages();
    await crashAndStart();
    await window.run('stop');
    assert.deepEqual(window.lifecycle.savedData[0]?.summary?.counts, { topics: 1, messages: 0 });
  });

  it('is deleted if a reset cannot replace it', async () => {
    await publishAndReload();
    await faults.withFullDisk(0, () => window.embedded.resetMessages());
    await crashAndStart();
    assert.deepEqual(await window.client.topics(), []);
  });

  it('follows a restored snapshot', async () => {
    const path = toSnapshotPath(window.paths.snapshotDirectory, 'before');
    await publishAndReload();
    await window.embedded.manageData({ type: 'saveSnapshot', path });
    await window.client.produce('orders', ['b']);
    await window.reload();
    await window.embedded.manageData({ type: 'restoreSnapshot', path });
    await crashAndStart();
    assert.deepEqual(await window.client.read('orders'), ['0:a']);
  });

  for (const closes of [false, true]) {
    it(`is ${closes ? 'shortened if the window closes during' : 'complete after'} a slow stop`, async () => {
      await publishAndReload();
      await window.client.createTopic('payments', {});
      await window.client.produce('payments', ['b']);
      const { now } = performance;
      let elapsedMs = 0;
      let closed: Promise<void> | undefined;
      let isSlow = true;
      fileSystem.intercept('write', (call, args) => {
        if (isSlow) elapsedMs += 10_000;
        // This is the step that `close` runs. The command itself would wait, because the test has one thread.
        if (closes) closed ??= window.embedded.stop(true);
        return call(...args);
      });
      performance.now = () => now.call(performance) + elapsedMs;
      await window.run('stop').finally(() => {
        performance.now = now;
        isSlow = false;
      });
      await closed;
      const losses = [
        'lost: orders: the oldest message was not saved because of the time or size limit',
        'snapshotAdded complete-1',
      ];
      assert.deepEqual(await window.run('start'), closes ? losses : []);
      assert.deepEqual(await window.client.read('payments'), ['0:b']);
    });
  }

  for (const ending of ['stop', 'close']) {
    it(`opens and remains if version 0.5.0 has written it on ${ending}`, async () => {
      unpack(`format-1-memory-0.5.0-${ending}`, dirname(window.paths.memoryFile));
      window.settings.brokers = 3;
      assert.deepEqual(await window.run('start'), []);
      await crashAndStart();
      assert.deepEqual(await window.client.read('orders'), ['0:a', '1:b']);
      assert.deepEqual(await window.client.configs('orders'), { 'retention.ms': '-1' });
    });
  }
});
