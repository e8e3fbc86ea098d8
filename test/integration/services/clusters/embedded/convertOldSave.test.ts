/** Tests the first start with the data that version 0.15 or earlier has saved from memory. */
import assert from 'node:assert/strict';
import {
  existsSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { displacedPath } from '../../../../../src/base/storedData/oldSavePaths.ts';
import { writeSaveSummary } from '../../../../../src/base/storedData/saveSummary.ts';
import { copyOldSave } from '../../../../../src/cluster/server/storage/copyOldSave.ts';
import { crc32c } from '../../../../../src/formats/protocol/crc32c.ts';
import { toSnapshotPath } from '../../../../../src/services/clusters/embedded/dataPaths.ts';
import { convertOldSave } from '../../../../../src/services/clusters/embedded/oldSave/convertOldSave.ts';
import { readAppliedFile, writeAppliedFile } from '../../../../../src/services/project/appliedFile.ts';
import { requireFeature } from '../../../../requireFeature.ts';
import { temporaryDirectory } from '../../../../unit/cluster/server/storage/temporaryDirectory.ts';
import { useFileSystemDoubles } from '../../../../unit/fileSystemDoubles.ts';
import { LifecycleFaults } from './lifecycleFaults.ts';
import { TestWindow } from './testWindow.ts';

describe('the save of an earlier version', () => {
  const fileSystem = useFileSystemDoubles();
  let window: TestWindow;
  let faults: LifecycleFaults;
  let file: string;
  afterEach(() => window.run('close'));
  const root = temporaryDirectory();

  beforeEach(async () => {
    window = new TestWindow(root());
    faults = new LifecycleFaults(window, fileSystem);
    file = window.paths.oldSaveFile;
    await window.saveAsEarlierVersion('saved');
  });

  async function assertConverted(value = 'saved'): Promise<void> {
    assert.equal(window.lifecycle.state, 'onDisk');
    assert.deepEqual(await window.client.read('orders'), [`0:${value}`]);
    assert.equal(existsSync(dirname(file)), false);
  }

  async function assertSnapshot(name: string, value: string): Promise<void> {
    const path = toSnapshotPath(window.paths.snapshotDirectory, name);
    await window.embedded.manageData({ type: 'restoreSnapshot', path, expiringMessages: 'expire' });
    assert.deepEqual(await window.client.read('orders'), [`0:${value}`]);
  }

  async function addDiskData(): Promise<void> {
    const save = readFileSync(file);
    await window.saveAsEarlierVersion('disk');
    await window.run('start');
    await window.run('stop');
    await window.saveAsEarlierVersion('replaced');
    writeFileSync(file, save);
  }

  it('is converted with its offsets and its applied cluster file, and is not seeded again', async () => {
    const applied = { content: { brokers: 1 } };
    await writeAppliedFile(dirname(file), applied);
    assert.deepEqual(await window.run('start'), []);
    await assertConverted();
    assert.equal(await window.client.committed('billing', 'orders'), 1);
    assert.deepEqual(await readAppliedFile(window.paths.dataDirectory), applied);
    assert.ok(existsSync(join(window.paths.dataDirectory, '.seeded')));
  });

  it('is converted into a private directory, also with an applied cluster file', async function () {
    requireFeature(this, 'fileModes');
    await writeAppliedFile(dirname(file), { content: { brokers: 1 } });
    await window.run('start');
    assert.equal(statSync(window.paths.dataDirectory).mode & 0o777, 0o700);
  });

  it('is listed, and resumes in the window that reloads after the update', async () => {
    const summary = { savedAtMs: Date.now(), cause: 'close' } as const;
    writeSaveSummary(dirname(file), summary);
    await window.open();
    assert.deepEqual([window.lifecycle.state, window.lifecycle.savedData], ['stopped', { summary }]);
    window.workspaceState.set('eddy.cluster.inMemory', { ports: [0], oldSaveFile: file });
    await window.open();
    await assertConverted();
  });

  it('is left alone by a temporary cluster, and deleted on request', async () => {
    await window.run('start', { place: 'none' });
    await window.run('discardAndStop');
    assert.ok(existsSync(file));
    await window.run('deleteSaved');
    assert.equal(window.lifecycle.savedData, undefined);
  });

  it('stays if the disk is full, and the error names the space', async () => {
    const shown = await faults.withFullDisk(0, () => window.run('start'));
    assert.match(shown.join(), /^startFailed .*its conversion needs [\d.]+ KiB\. .*\[temporary]$/);
    assert.deepEqual(await window.run('start'), []);
    await assertConverted();
  });

  it('stays if its copy cannot be flushed', async () => {
    const endFailures = fileSystem.fail('open', /eddy-restore\.tmp/, 'EIO');
    assert.match((await window.run('start')).join(), /^startFailed The saved data is unchanged/);
    endFailures();
    assert.deepEqual(await window.run('start'), []);
    await assertConverted();
  });

  it('prevents the start while it cannot be deleted, so that it never replaces newer messages', async () => {
    const endFailures = fileSystem.fail('rename', /memory$/, 'EIO');
    assert.match((await window.run('start')).join(), /^startFailed .*\[temporary]$/);
    assert.equal(window.isRunning, false);
    endFailures();
    await window.run('start');
    await assertConverted();
  });

  for (const [name, path] of [
    ['rename', /memory$/],
    ['rename', /cluster$/],
    ['writeFile', /\.seeded$/],
  ] as const) {
    it(`adds only one snapshot although several starts fail at ${name} of ${path}`, async () => {
      await addDiskData();
      const endFailures = fileSystem.fail(name, path, 'EIO');
      await window.run('start');
      await window.run('start');
      assert.equal(window.isRunning, false);
      endFailures();
      await window.run('start');
      await assertConverted();
      assert.deepEqual(readdirSync(window.paths.snapshotDirectory), ['snapshot-disk-1.bin']);
      await assertSnapshot('disk-1', 'disk');
    });
  }

  for (const progress of [0.1, 0.3, 0.5, 0.7, 0.9]) {
    it(`survives a kill after ${progress} of the first start`, async () => {
      await faults.killDuring(progress, () => window.run('start'));
      await window.open();
      assert.deepEqual(await window.run('start'), []);
      await assertConverted();
    });
  }

  it('keeps its applied cluster file if the conversion ends early, and the user has selected the disk', async () => {
    const applied = { content: { brokers: 1 } };
    await writeAppliedFile(dirname(file), applied);
    window.settings.hasSelectedDisk = true;
    const endFailures = fileSystem.fail('writeFile', /\.seeded$/, 'ENOSPC');
    assert.match((await window.run('start')).join(), /^startFailed/);
    endFailures();
    await window.run('start');
    await assertConverted();
    assert.deepEqual(await readAppliedFile(window.paths.dataDirectory), applied);
  });

  describe('if another window converts it at the same time', () => {
    /** Begins each copy just after the other window has deleted the save. */
    function convertLate(): Promise<void> {
      return convertOldSave({
        paths: window.paths,
        prefersDisk: () => false,
        signal: new AbortController().signal,
        notify: () => {},
        async copy(conversion) {
          rmSync(dirname(file), { recursive: true, force: true });
          return await copyOldSave(conversion, () => {});
        },
      });
    }

    it('is not reported as damaged', async () => {
      await assert.rejects(convertLate(), /^StorageError: Another window/);
    });

    it('keeps the converted data', async () => {
      const endFailures = fileSystem.fail('rename', /memory$/, 'EIO');
      await window.run('start');
      endFailures();
      await Promise.allSettled([convertLate()]);
      await window.run('start');
      assert.ok((await window.client.topics()).includes('orders'));
    });

    it('changes nothing after the other window has finished', async () => {
      await window.run('start');
      await window.run('stop');
      await convertLate();
      await window.run('start');
      await assertConverted();
    });
  });

  it('is opened instead of data on disk, which becomes a snapshot', async () => {
    await addDiskData();
    assert.deepEqual(await window.run('start'), ['snapshotAdded disk-1']);
    await assertConverted();
    await assertSnapshot('disk-1', 'disk');
  });

  it('is opened instead of damaged data on disk, which stays in another folder', async () => {
    await addDiskData();
    const { dataDirectory } = window.paths;
    renameSync(join(dataDirectory, 'node-1'), join(dataDirectory, 'node-2'));
    assert.deepEqual(await window.run('start'), [`snapshotFailed ${dataDirectory}.previous`]);
    await assertConverted();
    assert.ok(existsSync(join(`${dataDirectory}.previous`, 'node-2', 'orders-0')));
  });

  it('turns the data on disk into a snapshot after an interruption', async () => {
    await addDiskData();
    const { dataDirectory } = window.paths;
    renameSync(dataDirectory, `${dataDirectory}.previous`);
    assert.deepEqual(await window.run('start'), ['snapshotAdded disk-1']);
    await assertSnapshot('disk-1', 'disk');
    assert.equal(existsSync(`${dataDirectory}.previous`), false);
  });

  it('becomes a snapshot if the user has selected the disk, and the disk has data', async () => {
    await addDiskData();
    window.settings.hasSelectedDisk = true;
    assert.deepEqual(await window.run('start'), ['snapshotAdded memory-1']);
    await assertConverted('disk');
    await assertSnapshot('memory-1', 'saved');
  });

  it('is converted if the user has selected the disk, but the disk has no data', async () => {
    window.settings.hasSelectedDisk = true;
    assert.deepEqual(await window.run('start'), []);
    await assertConverted();
  });

  it('is replaced by a newer save that was not renamed', async () => {
    await window.saveAsEarlierVersion('newer', `${file}.tmp`);
    assert.deepEqual(await window.run('start'), []);
    await assertConverted('newer');
  });

  it('is used with a warning if the newer save was interrupted', async () => {
    writeFileSync(`${file}.tmp`, 'half a file');
    assert.match((await window.run('start')).join(), /^lost: the last save was interrupted/);
    await assertConverted();
  });

  it('becomes a snapshot if the newer save lacks messages', async () => {
    await window.saveAsEarlierVersion('newer', `${file}.tmp`);
    declareMissing(`${file}.tmp`, [['payments', 3]]);
    assert.deepEqual(await window.run('start'), [
      'lost: payments: the oldest 3 messages were not saved because of the time or size limit',
      'snapshotAdded complete-1',
    ]);
    await assertConverted('newer');
    await assertSnapshot('complete-1', 'saved');
  });

  it('does not take a displaced save with it', async () => {
    await window.saveAsEarlierVersion('complete', displacedPath(file));
    assert.deepEqual(await window.run('start'), ['snapshotAdded complete-1']);
    await assertSnapshot('complete-1', 'complete');
  });

  it('stays until the user deletes it, if it is damaged', async () => {
    truncateSync(file, 100);
    assert.match((await window.run('start')).join(), /incomplete or damaged.*Delete Stored Data/);
    assert.ok(existsSync(file));
    await window.run('deleteSaved');
    assert.deepEqual(await window.run('start'), []);
  });
});

/** Rewrites the table of contents, which precedes its length, its checksum and the last line. */
function declareMissing(path: string, missing: readonly (readonly [string, number])[]): void {
  const bytes = readFileSync(path);
  const footer = bytes.subarray(bytes.lastIndexOf('eddy-memory-1') - 8);
  const start = bytes.length - footer.length - footer.readUInt32BE(0);
  const previous = JSON.parse(bytes.toString('utf8', start, bytes.length - footer.length));
  const table = Buffer.from(JSON.stringify({ ...previous, missing }));
  footer.writeUInt32BE(table.length, 0);
  footer.writeUInt32BE(crc32c(table), 4);
  writeFileSync(path, Buffer.concat([bytes.subarray(0, start), table, footer]));
}
