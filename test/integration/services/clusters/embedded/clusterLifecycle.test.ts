/** Tests each command of the lifecycle with real brokers and files. */
import assert from 'node:assert/strict';
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  renameSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { writeSaveSummary } from '../../../../../src/base/storedData/saveSummary.ts';
import { toSnapshotPath } from '../../../../../src/services/clusters/embedded/dataPaths.ts';
import {
  type DataPlace,
  dataPlaces,
  getPlaceDirectory,
} from '../../../../../src/services/clusters/embedded/savedDataStore.ts';
import { readAppliedFile, writeAppliedFile } from '../../../../../src/services/project/appliedFile.ts';
import { unpack } from '../../../../storedData/packed.ts';
import { temporaryDirectory } from '../../../../unit/cluster/server/storage/temporaryDirectory.ts';
import { useFileSystemDoubles } from '../../../../unit/fileSystemDoubles.ts';
import { LifecycleFaults } from './lifecycleFaults.ts';
import { TestWindow } from './testWindow.ts';

const states = { memory: 'inMemory', disk: 'onDisk' } as const;
const largeValue = `large=${'x'.repeat(200_000)}`;
const tooFewBytes = 100_000;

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

  async function assertRuns(place: DataPlace, messages = ['0:a']): Promise<void> {
    assert.equal(window.lifecycle.state, states[place]);
    assert.deepEqual(await window.client.read('orders'), messages);
  }

  /** A snapshot has the format of a memory file. */
  async function startFromSnapshot(name: string): Promise<void> {
    await window.run('stop');
    await window.run('deleteSaved');
    mkdirSync(dirname(window.paths.memoryFile));
    copyFileSync(toSnapshotPath(window.paths.snapshotDirectory, name), window.paths.memoryFile);
    window.settings.place = 'memory';
    assert.deepEqual(await window.run('start'), []);
  }

  const listPlaces = (): DataPlace[] => window.lifecycle.savedData.map(({ place }) => place);

  for (const place of dataPlaces) {
    const otherPlace = place === 'disk' ? 'memory' : 'disk';

    describe(`with data in ${place}`, () => {
      it('stops without a prompt, reports the saved data, and stays stopped after a reload', async () => {
        await startWith(place);
        await window.client.produce('orders', ['b']);
        // VS Code in a browser can lose the last change of the workspace state.
        const outdatedState = new Map(window.workspaceState);
        assert.deepEqual(await window.run('stop'), []);
        window.workspaceState = outdatedState;
        assert.deepEqual(await window.reload(), []);
        const [saved] = window.lifecycle.savedData;
        assert.deepEqual(
          [window.lifecycle.state, saved?.place, saved?.summary?.counts],
          ['stopped', place, { topics: 1, messages: 2 }],
        );
        assert.deepEqual(await window.run('start'), []);
        await assertRuns(place, ['0:a', '1:b']);
      });

      it('runs again after a reload, and keeps its ports in a restart', async () => {
        await startWith(place);
        const ports = window.lifecycle.options?.ports;
        assert.deepEqual(await window.run('restart'), []);
        assert.deepEqual(window.lifecycle.options?.ports, ports);
        assert.deepEqual(await window.reload(), []);
        await assertRuns(place);
        const resumedPorts = window.lifecycle.options?.ports;
        await window.run('restart');
        assert.deepEqual(window.lifecycle.options?.ports, resumedPorts);
      });

      it(`moves messages, offsets and the applied cluster file to ${otherPlace}`, async () => {
        window.settings.brokers = 3;
        await startWith(place);
        await window.client.commit('billing', 'orders', 1);
        const applied = { content: { brokers: 3 } };
        await writeAppliedFile(getPlaceDirectory(window.paths, place), applied);
        window.settings.place = otherPlace;
        assert.deepEqual(await window.run('restart'), []);
        await assertRuns(otherPlace);
        assert.equal(await window.client.committed('billing', 'orders'), 1);
        assert.deepEqual(listPlaces(), [otherPlace]);
        assert.deepEqual(await readAppliedFile(getPlaceDirectory(window.paths, otherPlace)), applied);
        assert.equal(existsSync(join(window.paths.dataDirectory, '.seeded')), otherPlace === 'disk');
      });

      it(`moves the data of an earlier release to ${otherPlace}`, async () => {
        const readAll = async () => {
          const topics = (await window.client.topics()).filter((topic) => !topic.startsWith('__'));
          return await Promise.all(topics.map(async (topic) => [topic, await window.client.configs(topic)]));
        };
        const fixture = place === 'disk' ? 'format-1-killed' : 'format-1-memory';
        const contents = [];
        for (const configured of [place, otherPlace] as const) {
          unpack(fixture, getPlaceDirectory(window.paths, place));
          Object.assign(window.settings, { brokers: 3, place: configured });
          assert.deepEqual(await window.run('start'), []);
          const topics = await readAll();
          await window.run('stop');
          contents.push({ topics, counts: window.lifecycle.savedData[0]?.summary?.counts });
          await window.run('deleteSaved');
        }
        assert.ok((contents[0]?.counts?.messages ?? 0) > 0);
        assert.deepEqual(contents[1], contents[0]);
      });

      it('prompts before another number of brokers, and deletes only on request', async () => {
        await startWith(place);
        window.settings.brokers = 2;
        const { options } = window.lifecycle;
        assert.deepEqual(await window.run('restart'), ['1 or 2 brokers']);
        await assertRuns(place);
        assert.equal(window.lifecycle.options, options, 'Cancel has restarted the cluster');
        await window.run('stop');
        assert.deepEqual(await window.run('start'), ['1 or 2 brokers']);
        assert.deepEqual([window.lifecycle.state, listPlaces()], ['stopped', [place]]);
        window.choices.brokers = 'keep';
        await window.run('start');
        await assertRuns(place);
        assert.deepEqual(await window.run('restart'), ['1 or 2 brokers']);
        await assertRuns(place);
        window.choices.brokers = 'delete';
        assert.deepEqual(await window.run('restart'), ['1 or 2 brokers']);
        assert.deepEqual([window.lifecycle.options?.ports.length, await window.client.topics()], [2, []]);
      });

      it(`prompts if ${otherPlace} has data too, and keeps the other data as a snapshot`, async () => {
        const hidden = join(root(), 'hidden');
        await startWith(otherPlace, 'other');
        await window.run('stop');
        renameSync(getPlaceDirectory(window.paths, otherPlace), hidden);
        await startWith(place);
        renameSync(hidden, getPlaceDirectory(window.paths, otherPlace));
        assert.deepEqual(await window.reload(), []);
        window.settings.place = 'disk';
        assert.deepEqual(await window.run('restart'), ['choose data']);
        assert.deepEqual([window.lifecycle.state, listPlaces()], ['stopped', dataPlaces]);
        window.choices.data = place;
        assert.deepEqual(await window.run('start'), ['choose data', `snapshotAdded ${otherPlace}-1`]);
        await assertRuns('disk');
        assert.deepEqual(listPlaces(), ['disk']);
        await startFromSnapshot(`${otherPlace}-1`);
        await assertRuns('memory', ['0:other']);
      });

      it('tries the port again at each start', async () => {
        await startWith(place);
        await faults.withPortInUse(async () => {
          assert.deepEqual(await window.run('restart'), ['port conflict']);
          assert.deepEqual(await window.run('start'), ['port conflict']);
        });
        assert.deepEqual(await window.run('start'), []);
        await assertRuns(place);
      });

      it('deletes the saved data only while it is stopped', async () => {
        await startWith(place);
        await window.run('deleteSaved');
        await assertRuns(place);
        await Promise.all([window.run('stop'), window.run('deleteSaved'), window.run('start')]);
        assert.deepEqual(await window.client.topics(), []);
      });
    });
  }

  it('discards the data in memory together with its saved copy, but not the data on disk', async () => {
    await startWith('memory');
    await window.run('restart');
    await window.run('discardAndStop');
    assert.deepEqual(listPlaces(), []);
    await startWith('disk');
    await window.run('discardAndRestart');
    await assertRuns('disk');
  });

  it('resumes a cluster on disk after a crash, but not long after its window has closed', async () => {
    await startWith('disk');
    await window.run('restart');
    await faults.killDuring(0, async () => {});
    await window.open();
    await assertRuns('disk');
    await window.run('close');
    writeSaveSummary(window.paths.dataDirectory, { savedAtMs: 0, cause: 'close' });
    await window.open();
    assert.deepEqual([window.lifecycle.state, listPlaces()], ['stopped', ['disk']]);
  });

  it('does not resume a cluster on disk whose data has been deleted in the meantime', async () => {
    await startWith('disk');
    await window.run('close');
    rmSync(window.paths.dataDirectory, { recursive: true });
    await window.open();
    assert.equal(window.lifecycle.state, 'stopped');
  });

  it('returns to the last stop after a crash, and reports that', async () => {
    await startWith('memory');
    await window.run('restart');
    await window.client.produce('orders', ['b']);
    await faults.killDuring(0, async () => {});
    assert.deepEqual(await window.open(), ['notSaved']);
    assert.equal(window.lifecycle.hasLostChanges, true);
    writeFileSync(`${window.paths.memoryFile}.tmp`, 'half a file');
    assert.match((await window.run('start')).join(), /^lost: the last save was interrupted/);
    assert.equal(window.lifecycle.hasLostChanges, false);
    await assertRuns('memory');
  });

  it('keeps running if the disk is full, unless the user accepts the loss', async () => {
    await startWith('memory', largeValue);
    assert.deepEqual(await faults.withFullDisk(tooFewBytes, () => window.run('restart')), ['stop anyway']);
    await assertRuns('memory', [`0:${largeValue}`]);
    window.choices.partialSave = true;
    await faults.withFullDisk(tooFewBytes, () => window.run('stop'));
    const [saved] = window.lifecycle.savedData;
    assert.deepEqual([saved?.place, saved?.summary?.counts], ['memory', undefined]);
    assert.match((await window.run('start')).join(), /^lost: orders: the oldest message was not saved/);
  });

  it('keeps a complete save as a snapshot if a closing window can save only a part', async () => {
    await startWith('memory', largeValue);
    await window.run('restart');
    const shown = await faults.withFullDisk(tooFewBytes, () => window.reload());
    assert.equal(shown.at(-1), 'snapshotAdded complete-1');
    await startFromSnapshot('complete-1');
    await assertRuns('memory', [`0:${largeValue}`]);
  });

  it('starts in memory if the disk is too full for the move', async () => {
    await startWith('memory');
    await window.run('stop');
    window.settings.place = 'disk';
    assert.deepEqual(await faults.withFullDisk(0, () => window.run('start')), [
      'notMoved memory The disk has 0 MiB free, but 1 MiB are needed. Free disk space, and try again.',
    ]);
    await assertRuns('memory');
  });

  it('stays on disk instead of losing a stray directory', async () => {
    await startWith('disk');
    await window.run('stop');
    const stray = join(window.paths.dataDirectory, 'node-1', 'old-0.1-stray');
    mkdirSync(stray);
    writeFileSync(join(stray, '00000000000000000000.log'), '');
    window.settings.place = 'memory';
    assert.match((await window.run('start')).join(), /^notMoved disk .*old-0.1-stray/);
    await assertRuns('disk');
  });

  it('does not replace a damaged save until the user deletes it', async () => {
    await startWith('memory');
    await window.run('stop');
    truncateSync(window.paths.memoryFile, 100);
    assert.match(
      (await window.run('start')).join(),
      /^startFailed The saved file is incomplete or damaged.*Delete Stored Data/,
    );
    await window.run('deleteSaved');
    assert.equal(window.lifecycle.state, 'stopped');
    await startWith('memory');
  });

  it('keeps the chosen data in a crash, even if only a closing window has saved it', async () => {
    await startWith('memory');
    await window.run('close');
    unpack('format-1-killed', window.paths.dataDirectory);
    window.choices.data = 'memory';
    await window.run('start');
    await faults.killDuring(0, async () => {});
    await window.open();
    assert.deepEqual(listPlaces(), ['memory']);
  });

  it('lists the data of another window after it detaches', async () => {
    unpack('format-1-killed', window.paths.dataDirectory);
    await window.run('stop');
    assert.deepEqual(listPlaces(), ['disk']);
  });

  it('waits for the save of a hand-over when its window closes', async () => {
    await startWith('disk');
    const handOver = window.run('close');
    await new Promise(setImmediate);
    await window.run('close');
    const isLocked = existsSync(join(window.paths.dataDirectory, '.lock'));
    await handOver;
    assert.equal(isLocked, false);
  });

  it('does not resume if its window closes during activation', async () => {
    await startWith('memory');
    await window.run('close');
    await Promise.all([window.open(), window.run('close')]);
    assert.deepEqual([window.lifecycle.state, listPlaces()], ['stopped', ['memory']]);
  });

  it('does not start after its window has closed', async () => {
    await startWith('memory');
    const restart = window.run('restart');
    await new Promise(setImmediate);
    await Promise.all([restart, window.run('close')]);
    assert.equal(window.lifecycle.state, 'stopped');
    await window.open();
    await window.run('start');
    await assertRuns('memory');
  });
});
