/**
 * Copies the data of a stopped cluster between a memory file and a data directory. The target appears in one
 * step, so a full disk or a crash never leaves half a copy. The caller deletes the source afterwards.
 */
import { dirname, join } from 'node:path';
import { flushDirectory } from '../../../base/files/flush.ts';
import { readdir, rename } from '../../../base/files/retryingFs.ts';
import type { Disk } from '../../broker/disk.ts';
import { strayPattern } from '../../broker/storage/nodeDirectory.ts';
import { RecoveryError, type StoredFiles } from '../../broker/storage/storage.ts';
import type { DataConversion } from '../control.ts';
import { nodeDirectoryName, readNodeFiles } from './dataDirectory.ts';
import { DirectoryLock } from './directoryLock.ts';
import { DirectoryRecovery } from './directoryRecovery.ts';
import { saveCompleteFile } from './memoryFile.ts';
import { exportCluster, type LogFunction, readSavedFile, recoverMemoryFile } from './memoryFileStore.ts';
import { requireWithinLimit } from './requireWithinLimit.ts';
import { completeRestore, stageRestore } from './stagedRestore.ts';
import { StorageError } from './storageError.ts';

/**
 * Returns the cluster's ID.
 * @throws StorageError if the source is unusable, or the target cannot be written
 */
export async function convertSavedData(conversion: DataConversion, log: LogFunction): Promise<string> {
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

async function copyToDirectory(
  { file, directory, limitBytes }: DataConversion,
  log: LogFunction,
): Promise<string> {
  const contents = await readSavedFile(file, log);
  if (limitBytes !== undefined) requireWithinLimit(contents.nodes, limitBytes);
  const { clusterId } = recoverMemoryFile(contents, [...contents.nodes.keys()], log);
  await stageRestore({ directory }, contents.nodes, clusterId);
  await completeRestore(directory);
  return clusterId;
}

async function copyToFile(
  { file, directory, limitBytes }: DataConversion,
  log: LogFunction,
): Promise<string> {
  const names = await readdir(directory);
  const nodeIds: number[] = [];
  while (names.includes(nodeDirectoryName(nodeIds.length + 1))) nodeIds.push(nodeIds.length + 1);
  if (nodeIds.length === 0) throw new RecoveryError('The directory of broker 1 is missing.');
  const nodes = await readNodeFiles(directory, nodeIds);
  rejectStrays(nodes);
  if (limitBytes !== undefined) requireWithinLimit(nodes, limitBytes);
  const recovery = new DirectoryRecovery({ directory, flush: 'os' }, nodeIds, (message, loss) => {
    if (loss === 'movedAside') throw new RecoveryError('A directory belongs to no known topic.');
    log(message, loss);
  });
  const { clusterId, disks } = await recovery.run();
  // An incomplete copy must not have the temporary name of a memory file, which counts as saved data.
  const copy = `${file}.copy`;
  saveCompleteFile(copy, exportCluster({ clusterId, nodeIds, disk: (nodeId) => disks.get(nodeId) as Disk }));
  await rename(copy, file);
  // The copy must survive a power failure, because its source is deleted next.
  await flushDirectory(dirname(file));
  return clusterId;
}

/** A memory file cannot contain stray directories, and the user can still restore their messages. */
function rejectStrays(nodes: ReadonlyMap<number, StoredFiles>): void {
  for (const [nodeId, files] of nodes) {
    const stray = [...files.keys()].map(dirname).find((name) => strayPattern.test(name));
    if (stray === undefined) continue;
    const path = join(nodeDirectoryName(nodeId), stray);
    throw new RecoveryError(`The directory ${path} belongs to no known topic. Move or delete it first.`);
  }
}
