/** Tests the detection of stored data and of its user. */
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
} from '../../../../../src/services/clusters/embedded/storedData.ts';
import { temporaryDirectory } from '../../../cluster/server/storage/temporaryDirectory.ts';

async function createFile(path: string, text = ''): Promise<void> {
  await mkdir(dirname(path), { recursive: true });
  await writeFile(path, text);
}

/** Above the largest process ID of any system. */
const endedPid = 2 ** 31 - 4;

describe('stored data', () => {
  const directory = temporaryDirectory();
  let paths: ClusterDataPaths;
  const lockMemory = () => createFile(join(dirname(paths.memoryFile), lockFileName), `${process.ppid} - -`);

  beforeEach(() => {
    paths = resolveDataPaths(join(directory(), 'workspace', 'eddy'));
  });

  it('finds nothing in a new workspace', async () => {
    assert.deepEqual([hasStoredData(paths), await isStoredDataInUse(paths)], [false, false]);
  });

  it('finds the save of an earlier version, and the process that holds its lock', async () => {
    await createFile(temporaryPath(paths.memoryFile));
    assert.deepEqual([hasStoredData(paths), await isStoredDataInUse(paths)], [true, false]);
    await lockMemory();
    assert.equal(await isStoredDataInUse(paths), true);
  });

  it('finds a cluster on disk and its lock, unless a crash has left that', async () => {
    const lockFile = join(paths.dataDirectory, lockFileName);
    await createFile(lockFile, `${endedPid} - -`);
    assert.deepEqual([hasStoredData(paths), await isStoredDataInUse(paths)], [true, false]);
    await createFile(lockFile, `${process.ppid} - -`);
    assert.equal(await isStoredDataInUse(paths), true);
  });
});
