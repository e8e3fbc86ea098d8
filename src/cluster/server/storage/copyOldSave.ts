/**
 * Converts the saved file of version 0.15 or earlier to a data directory, or a data directory to a snapshot.
 * The target appears in one step, so a full disk or a crash never leaves half a copy. The caller deletes
 * the source afterwards.
 */
import { closeSync, openSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { flushDirectory } from '../../../base/files/flush.ts';
import { readdir, rename } from '../../../base/files/retryingFs.ts';
import { retryWhileBusy } from '../../../base/files/retryWhileBusy.ts';
import { displacedPath, listOldSaves } from '../../../base/storedData/oldSavePaths.ts';
import { formatSize } from '../../../base/text/formatSize.ts';
import type { Disk } from '../../broker/disk.ts';
import { strayPattern } from '../../broker/storage/nodeDirectory.ts';
import { fileSize, RecoveryError, type StoredFiles } from '../../broker/storage/storage.ts';
import type { DataConversion } from '../control.ts';
import { nodeDirectoryName, readNodeFiles } from './dataDirectory.ts';
import { DirectoryLock } from './directoryLock.ts';
import { DirectoryRecovery } from './directoryRecovery.ts';
import { type LogFunction, recoverSnapshot } from './recoverSnapshot.ts';
import { exportCluster, selectMetadata } from './snapshotFile.ts';
import { listSnapshotFile, type SnapshotFileContents, saveCompleteFile } from './snapshotFormat.ts';
import { completeRestore, stageRestore } from './stagedRestore.ts';
import { StorageError } from './storageError.ts';

/**
 * Returns the cluster's ID.
 * @throws StorageError if the source is unusable, or the target cannot be written
 */
export async function copyOldSave(conversion: DataConversion, log: LogFunction): Promise<string> {
  const { to, file, directory } = conversion;
  const locks: DirectoryLock[] = [];
  try {
    for (const path of [directory, dirname(file)]) locks.push(await DirectoryLock.acquire(path));
    await completeRestore(directory);
    if (to === 'directory') return await copyToDirectory(conversion, log);
    return await copyToFile(conversion, log);
  } catch (error) {
    throw StorageError.from(directory, error);
  } finally {
    for (const lock of locks) await lock.release();
  }
}

async function copyToDirectory({ file, directory }: DataConversion, log: LogFunction): Promise<string> {
  const paths = listOldSaves(file);
  if (paths.length === 0)
    throw new StorageError('EBUSY', 'Another window has converted the saved data. Start the cluster again.');
  for (const [index, path] of paths.entries()) {
    const clusterId = await withContents(path, async (contents) => {
      if (contents === undefined) return undefined;
      if (index > 0)
        log('the last save was interrupted, so the cluster has the data of the save before it', 'lost');
      const hasOlderSave = index < paths.length - 1;
      if (hasOlderSave && !hasAllMessages(contents) && (await withContents(file, hasAllMessages)))
        await rename(file, displacedPath(file));
      return await writeDirectory(contents, directory, log);
    });
    if (clusterId !== undefined) return clusterId;
  }
  const reason =
    'The saved file is incomplete or damaged. To start without this data, run Delete Stored Data.';
  throw StorageError.withReason(file, 'EINVAL', reason);
}

async function withContents<Result>(
  path: string,
  read: (contents: SnapshotFileContents | undefined) => Result | Promise<Result>,
): Promise<Result> {
  const file = await retryWhileBusy(() => openSync(path, 'r'));
  try {
    return await read(listSnapshotFile(file));
  } finally {
    closeSync(file);
  }
}

function hasAllMessages(contents: SnapshotFileContents | undefined): boolean {
  return contents !== undefined && [...contents.missing.values()].every((count) => count === 0);
}

async function writeDirectory(
  { nodes, missing }: SnapshotFileContents,
  directory: string,
  log: LogFunction,
): Promise<string> {
  const metadata = new Map(Array.from(nodes, ([nodeId, files]) => [nodeId, selectMetadata(files)]));
  const { clusterId } = recoverSnapshot({ nodes: metadata, missing }, [...nodes.keys()], log);
  try {
    await stageRestore({ directory }, nodes, clusterId);
  } catch (error) {
    const { code, message } = StorageError.from(directory, error);
    const files = [...nodes.values()].flatMap((nodeFiles) => [...nodeFiles.values()]);
    const size = formatSize(files.reduce((sum, file) => sum + fileSize(file), 0));
    throw new StorageError(code, `The saved data is unchanged, and its conversion needs ${size}. ${message}`);
  }
  await completeRestore(directory);
  return clusterId;
}

async function copyToFile({ file, directory }: DataConversion, log: LogFunction): Promise<string> {
  const names = await readdir(directory);
  const nodeIds: number[] = [];
  while (names.includes(nodeDirectoryName(nodeIds.length + 1))) nodeIds.push(nodeIds.length + 1);
  if (nodeIds.length === 0) throw new RecoveryError('The directory of broker 1 is missing.');
  rejectStrays(await readNodeFiles(directory, nodeIds));
  const recovery = new DirectoryRecovery({ directory, flush: 'os' }, nodeIds, (message, loss) => {
    if (loss === 'movedAside') throw new RecoveryError('A directory belongs to no known topic.');
    log(message, loss);
  });
  const { clusterId, disks } = await recovery.run();
  saveCompleteFile(file, exportCluster({ clusterId, nodeIds, disk: (nodeId) => disks.get(nodeId) as Disk }));
  // The copy must survive a power failure, because its source is deleted next.
  await flushDirectory(dirname(file));
  return clusterId;
}

/** A snapshot cannot contain stray directories, and the user can still restore their messages. */
function rejectStrays(nodes: ReadonlyMap<number, StoredFiles>): void {
  for (const [nodeId, files] of nodes) {
    const stray = [...files.keys()].map(dirname).find((name) => strayPattern.test(name));
    if (stray === undefined) continue;
    const path = join(nodeDirectoryName(nodeId), stray);
    throw new RecoveryError(`The directory ${path} belongs to no known topic.`);
  }
}
