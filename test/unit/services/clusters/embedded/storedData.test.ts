/** Tests the detection of stored data, of its user, and of the cluster file that it has applied. */
import assert from 'node:assert/strict';
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { lockFileName } from '../../../../../src/base/storedData/lockHolder.ts';
import { temporaryPath } from '../../../../../src/base/storedData/memoryFilePaths.ts';
import {
  type ClusterDataPaths,
  resolveDataPaths,
} from '../../../../../src/services/clusters/embedded/dataPaths.ts';
import {
  hasStoredData,
  isStoredDataInUse,
  readStoredAppliedFile,
} from '../../../../../src/services/clusters/embedded/storedData.ts';
import { writeAppliedFile } from '../../../../../src/services/project/appliedFile.ts';
import { temporaryDirectory } from '../../../cluster/server/storage/temporaryDirectory.ts';

const applied = { content: { brokers: 2 } };

async function createFile(path: string, text = ''): Promise<void> {
  await mkdir(dirname(path), { recursive: true });
  await writeFile(path, text);
}

describe('stored data', () => {
  const directory = temporaryDirectory();
  let paths: ClusterDataPaths;
  const lockMemory = () => createFile(join(dirname(paths.memoryFile), lockFileName), `${process.ppid} - -`);

  beforeEach(() => {
    paths = resolveDataPaths(join(directory(), 'workspace', 'eddy'));
  });

  it('ignores the applied file of an in-memory cluster that has no save', async () => {
    await writeAppliedFile(dirname(paths.memoryFile), applied);
    assert.equal(hasStoredData(paths), false);
    assert.equal(await isStoredDataInUse(paths), false);
    assert.equal(await readStoredAppliedFile(paths, 'memory'), undefined);
  });

  it('counts a save that was not renamed as data', async () => {
    await writeAppliedFile(dirname(paths.memoryFile), applied);
    await createFile(temporaryPath(paths.memoryFile));
    assert.equal(hasStoredData(paths), true);
    assert.deepEqual(await readStoredAppliedFile(paths, 'memory'), applied);
  });

  it('expects a save from another process that holds the lock', async () => {
    await writeAppliedFile(dirname(paths.memoryFile), applied);
    await lockMemory();
    assert.equal(await isStoredDataInUse(paths), true);
    assert.deepEqual(await readStoredAppliedFile(paths, 'memory'), applied);
  });

  it('finds a cluster on disk, its lock and its own applied file', async () => {
    await writeAppliedFile(paths.dataDirectory, applied);
    assert.equal(hasStoredData(paths), true);
    assert.deepEqual(await readStoredAppliedFile(paths, 'disk'), applied);
    assert.equal(await readStoredAppliedFile(paths, 'memory'), undefined);
    await createFile(join(paths.dataDirectory, lockFileName));
    assert.equal(await isStoredDataInUse(paths), true);
  });
});
