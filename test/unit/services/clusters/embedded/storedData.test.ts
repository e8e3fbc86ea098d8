/** Tests the detection of stored data and of its user. */
import assert from 'node:assert/strict';
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { lockFileName } from '../../../../../src/base/storedData/lockHolder.ts';
import {
  type ClusterDataPaths,
  resolveDataPaths,
} from '../../../../../src/services/clusters/embedded/dataPaths.ts';
import {
  findLockHolder,
  listStoredData,
  requireUnlocked,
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
  const lockMemory = () => createFile(join(dirname(paths.oldSaveFile), lockFileName), `${process.ppid} - -`);
  const hasData = () => listStoredData(paths).length > 0;
  const isInUse = async () => (await findLockHolder(listStoredData(paths))) !== undefined;

  beforeEach(() => {
    paths = resolveDataPaths(join(directory(), 'workspace', 'eddy'));
  });

  it('finds nothing in a new workspace', async () => {
    assert.deepEqual([hasData(), await isInUse()], [false, false]);
  });

  it('finds the save of an earlier version, and the process that holds its lock', async () => {
    await createFile(`${paths.oldSaveFile}.tmp`);
    assert.deepEqual([hasData(), await isInUse()], [true, false]);
    await lockMemory();
    assert.equal(await isInUse(), true);
  });

  it('finds a cluster on disk and its lock, unless a crash has left that', async () => {
    const lockFile = join(paths.dataDirectory, lockFileName);
    await createFile(lockFile, `${endedPid} - -`);
    assert.deepEqual([hasData(), await isInUse()], [true, false]);
    await createFile(lockFile, `${process.ppid} - -`);
    assert.equal(await isInUse(), true);
  });

  it('finds the lock in a further storage folder of the workspace', async () => {
    await createFile(
      join(directory(), 'workspace-1', 'eddy', 'cluster', lockFileName),
      `${process.ppid} - -`,
    );
    assert.equal(await isInUse(), true);
  });

  it('names the lock file if its holder cannot be checked', async () => {
    await createFile(join(paths.dataDirectory, lockFileName), `${endedPid} other-container -`);
    await assert.rejects(
      requireUnlocked(listStoredData(paths)),
      /running on other-container\..*delete .*\.lock\.$/,
    );
  });
});
