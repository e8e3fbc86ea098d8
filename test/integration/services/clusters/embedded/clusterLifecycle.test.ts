/** Tests each command of the lifecycle with real brokers and files. */
import assert from 'node:assert/strict';
import { existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeSaveSummary } from '../../../../../src/base/storedData/saveSummary.ts';
import type { DataPlace } from '../../../../../src/services/clusters/embedded/lifecycleHost.ts';
import { unpack } from '../../../../storedData/packed.ts';
import { temporaryDirectory } from '../../../../unit/cluster/server/storage/temporaryDirectory.ts';
import { useFileSystemDoubles } from '../../../../unit/fileSystemDoubles.ts';
import { LifecycleFaults } from './lifecycleFaults.ts';
import { TestWindow } from './testWindow.ts';

describe('ClusterLifecycle', () => {
  const fileSystem = useFileSystemDoubles();
  let window: TestWindow;
  let faults: LifecycleFaults;
  afterEach(() => window.run('close'));
  const root = temporaryDirectory();

  beforeEach(() => {
    window = new TestWindow(root());
    faults = new LifecycleFaults(window, fileSystem);
  });

  async function startWith(place: DataPlace, value = 'a'): Promise<void> {
    window.settings.place = place;
    assert.deepEqual(await window.run('start'), []);
    await window.client.createTopic('orders', {});
    await window.client.produce('orders', [value]);
  }

  async function assertRuns(messages = ['0:a']): Promise<void> {
    assert.equal(window.lifecycle.state, 'onDisk');
    assert.deepEqual(await window.client.read('orders'), messages);
  }

  const describeState = () => [window.lifecycle.state, window.lifecycle.savedData !== undefined];

  it('stops without a prompt, reports the saved data, and stays stopped after a reload', async () => {
    await startWith('disk');
    await window.client.produce('orders', ['b']);
    // VS Code in a browser can lose the last change of the workspace state.
    const outdatedState = new Map(window.workspaceState);
    assert.deepEqual(await window.run('stop'), []);
    window.workspaceState = outdatedState;
    assert.deepEqual(await window.reload(), []);
    assert.equal(window.lifecycle.state, 'stopped');
    assert.deepEqual(window.lifecycle.savedData?.summary?.counts, { topics: 1, messages: 2 });
    assert.deepEqual(await window.run('start'), []);
    await assertRuns(['0:a', '1:b']);
  });

  it('runs again after a reload, and keeps its ports in a restart', async () => {
    await startWith('disk');
    const ports = window.lifecycle.options?.ports;
    assert.deepEqual(await window.run('restart'), []);
    assert.deepEqual(window.lifecycle.options?.ports, ports);
    assert.deepEqual(await window.reload(), []);
    await assertRuns();
    const resumedPorts = window.lifecycle.options?.ports;
    await window.run('restart');
    assert.deepEqual(window.lifecycle.options?.ports, resumedPorts);
  });

  it('prompts before another number of brokers, and deletes only on request', async () => {
    await startWith('disk');
    window.settings.brokers = 2;
    const { options } = window.lifecycle;
    assert.deepEqual(await window.run('restart'), ['1 or 2 brokers']);
    await assertRuns();
    assert.equal(window.lifecycle.options, options, 'Cancel has restarted the cluster');
    await window.run('stop');
    assert.deepEqual(await window.run('start'), ['1 or 2 brokers']);
    assert.deepEqual(describeState(), ['stopped', true]);
    window.choices.brokers = 'keep';
    await window.run('start');
    await assertRuns();
    assert.deepEqual(await window.run('restart'), ['1 or 2 brokers']);
    await assertRuns();
    window.choices.brokers = 'delete';
    assert.deepEqual(await window.run('restart'), ['1 or 2 brokers']);
    assert.deepEqual([window.lifecycle.options?.ports.length, await window.client.topics()], [2, []]);
  });

  it('tries the port again at each start', async () => {
    await startWith('disk');
    await faults.withPortInUse(async () => {
      assert.deepEqual(await window.run('restart'), ['port conflict']);
      assert.deepEqual(await window.run('start'), ['port conflict']);
    });
    assert.deepEqual(await window.run('start'), []);
    await assertRuns();
  });

  it('leaves no cluster behind if its first start meets a port conflict', async () => {
    await faults.withPortInUse(() => window.run('start'));
    assert.deepEqual(describeState(), ['stopped', false]);
    window.settings.brokers = 2;
    assert.deepEqual(await window.run('start'), []);
  });

  it('deletes the saved data only while it is stopped', async () => {
    await startWith('disk');
    await window.run('deleteSaved');
    await assertRuns();
    await Promise.all([window.run('stop'), window.run('deleteSaved'), window.run('start')]);
    assert.deepEqual(await window.client.topics(), []);
  });

  it('keeps the saved data if another window has started it during the prompt', async () => {
    await startWith('disk');
    await window.run('stop');
    const lockFile = join(window.paths.dataDirectory, '.lock');
    writeFileSync(lockFile, `${process.ppid} - -`);
    await assert.rejects(window.run('deleteSaved'), /Another window is running the cluster/);
    rmSync(lockFile);
    await window.run('start');
    await assertRuns();
  });

  it('deletes the data of a running cluster with a stop or a restart', async () => {
    await startWith('disk');
    await window.run('discardAndStop');
    await window.reload();
    assert.deepEqual(describeState(), ['stopped', false]);
    await startWith('disk');
    window.settings.brokers = 2;
    assert.deepEqual(await window.run('discardAndRestart'), []);
    assert.deepEqual([window.lifecycle.state, await window.client.topics()], ['onDisk', []]);
  });

  for (const command of ['stop', 'restart', 'discardAndStop', 'discardAndRestart', 'close'] as const) {
    it(`discards a temporary cluster at ${command}, and leaves the stored data alone`, async () => {
      await startWith('disk');
      Object.assign(window.settings, { place: 'none', brokers: 2 });
      assert.deepEqual(await window.run('restart'), []);
      assert.deepEqual([window.lifecycle.state, await window.client.topics()], ['temporary', []]);
      await window.client.createTopic('drafts', {});
      await window.run(command);
      await window.run('start');
      assert.deepEqual(await window.client.topics(), []);
      Object.assign(window.settings, { place: 'disk', brokers: 1 });
      assert.deepEqual(await window.run('restart'), []);
      await assertRuns();
    });
  }

  it('writes no file for a temporary cluster, and does not resume it', async () => {
    await startWith('none');
    await window.reload();
    assert.deepEqual([window.lifecycle.state, readdirSync(root())], ['stopped', []]);
  });

  it('offers a temporary cluster if the disk is full, which stays temporary when it is deleted', async () => {
    await startWith('disk');
    await window.run('stop');
    const shown = await faults.withFullDisk(0, () => window.run('start'));
    assert.match(shown.join(), /^startFailed The disk has 0 B free.*\[temporary]$/);
    await window.run('start', { place: 'none' });
    await window.run('discardAndRestart');
    assert.deepEqual([window.lifecycle.state, await window.client.topics()], ['temporary', []]);
    await window.run('restart');
    await assertRuns();
  });

  it('starts the same kind of cluster on other ports', async () => {
    for (const [place, state] of [
      ['none', 'temporary'],
      ['disk', 'onDisk'],
    ] as const) {
      await faults.withPortInUse(() => window.run('start', { place }));
      await window.run('start', { usesOtherPorts: true });
      assert.equal(window.lifecycle.state, state);
      await window.run('stop');
    }
  });

  for (const code of ['EROFS', 'EBUSY', 'EPERM']) {
    it(`offers a temporary cluster if the storage keeps failing with ${code}`, async () => {
      fileSystem.fail('open', /\.lock$/, code);
      assert.match((await window.run('start')).join(), /^startFailed .*\[temporary]$/);
      assert.deepEqual(await window.run('start', { place: 'none' }), []);
      assert.equal(window.lifecycle.state, 'temporary');
    });
  }

  it('loses nothing if the window closes or is killed during the stop', async () => {
    await startWith('disk');
    for (const changeCount of [0, 2, 8]) {
      await faults.closeDuring(changeCount, () => window.run('stop'));
      await window.open();
      await window.run('start');
      await assertRuns();
      await faults.killDuring(changeCount / 10, () => window.run('stop'));
      await window.open();
      assert.deepEqual(await window.run('start'), []);
      await assertRuns();
    }
  });

  it('resumes a cluster on disk after a crash, but not long after its window has closed', async () => {
    await startWith('disk');
    await window.run('restart');
    await faults.killDuring(0, async () => {});
    await window.open();
    await assertRuns();
    await window.run('close');
    writeSaveSummary(window.paths.dataDirectory, { savedAtMs: 0, cause: 'close' });
    await window.open();
    assert.deepEqual(describeState(), ['stopped', true]);
  });

  it('does not resume a cluster on disk whose data has been deleted in the meantime', async () => {
    await startWith('disk');
    await window.run('close');
    rmSync(window.paths.dataDirectory, { recursive: true });
    await window.open();
    assert.equal(window.lifecycle.state, 'stopped');
  });

  it('lists the data of another window after it detaches', async () => {
    unpack('format-1-killed', window.paths.dataDirectory);
    await window.run('stop');
    assert.deepEqual(describeState(), ['stopped', true]);
  });

  it('waits for the stop of a hand-over when its window closes', async () => {
    await startWith('disk');
    const handOver = window.run('close');
    await new Promise(setImmediate);
    await window.run('close');
    const isLocked = existsSync(join(window.paths.dataDirectory, '.lock'));
    await handOver;
    assert.equal(isLocked, false);
  });

  it('does not resume if its window closes during activation', async () => {
    await startWith('disk');
    await window.run('close');
    await Promise.all([window.open(), window.run('close')]);
    assert.deepEqual(describeState(), ['stopped', true]);
  });

  it('does not start after its window has closed', async () => {
    await startWith('disk');
    const restart = window.run('restart');
    await new Promise(setImmediate);
    await Promise.all([restart, window.run('close')]);
    assert.equal(window.lifecycle.state, 'stopped');
    await window.open();
    await window.run('start');
    await assertRuns();
  });
});
