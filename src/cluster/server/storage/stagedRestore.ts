/**
 * Replaces the brokers' directories in a data directory with the files of a snapshot. The files are written
 * next to the current data first. Renaming their folder commits the restore, and the next start completes it.
 * A full disk, a crash or a power failure therefore leaves either the old data or the snapshot.
 */

import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { errorCode } from '../../../base/errors.ts';
import { flushDirectory, flushTree } from '../../../base/files/flush.ts';
import { makeDirectory } from '../../../base/files/makeDirectory.ts';
import { readdir, readFile, rename, rm, utimes, writeFile } from '../../../base/files/retryingFs.ts';
import { randomUuid } from '../../broker/randomUuid.ts';
import {
  metaPropertiesName,
  partitionMetadataName,
  writeMetaProperties,
} from '../../broker/storage/nodeFiles.ts';
import { fileParts, fileSize, type StoredFiles } from '../../broker/storage/storage.ts';
import type { StorageOptions } from '../control.ts';
import { nodeDirectoryName } from './dataDirectory.ts';
import { DirectoryAliases } from './directoryAliases.ts';
import { requireRoomForCopy } from './diskSpace.ts';
import { isRebuildable } from './rebuildableFiles.ts';
import { StorageError } from './storageError.ts';

const incompleteName = '.eddy-restore.tmp';
const committedName = '.eddy-restore';
/** Contains the time of the last restore, which must outlast a restart. */
const restoreTimeName = '.restored';
const recursively = { recursive: true, force: true };

/**
 * Writes and commits the files. The caller holds the directory's lock.
 * @throws StorageError if the files do not fit or cannot be written; the current data is then unchanged
 */
export async function stageRestore(
  { directory }: Pick<StorageOptions, 'directory'>,
  nodes: ReadonlyMap<number, StoredFiles>,
  clusterId: string,
): Promise<void> {
  const incomplete = join(directory, incompleteName);
  try {
    const allFiles = [...nodes.values()].flatMap((files) => [...files.values()]);
    requireRoomForCopy(
      directory,
      allFiles.reduce((sum, file) => sum + fileSize(file), 0),
    );
    for (const [nodeId, files] of nodes) {
      const properties = writeMetaProperties({ clusterId, nodeId, directoryId: randomUuid(Math.random) });
      const aliases = new DirectoryAliases(directory);
      for (const [name, file] of files) {
        const path = join(incomplete, nodeDirectoryName(nodeId), aliases.resolve(name));
        await makeDirectory(dirname(path));
        // A retry needs a new iterator.
        const parts = { [Symbol.iterator]: () => fileParts(file) };
        await writeFile(path, name === metaPropertiesName ? properties : parts);
        // Retention uses this time for segments without timestamps.
        await utimes(path, new Date(file.modified), new Date(file.modified));
      }
    }
    await writeFile(join(incomplete, restoreTimeName), String(Date.now()));
    await flushTree(incomplete, canSkipFlush);
    await rename(incomplete, join(directory, committedName));
  } catch (error) {
    await rm(incomplete, recursively);
    throw StorageError.from(directory, error);
  }
}

/** If a broker stops and its topic is recreated, only the topic ID shows that its log is outdated. */
function canSkipFlush(path: string): boolean {
  return isRebuildable(path) && basename(path) !== partitionMetadataName;
}

/** Returns undefined if the data is not from a snapshot, or if the file is damaged. */
export async function readRestoreTime(directory: string): Promise<number | undefined> {
  try {
    return Number(await readFile(join(directory, restoreTimeName), 'utf8')) || undefined;
  } catch (error) {
    if (errorCode(error) === 'ENOENT') return undefined;
    throw error;
  }
}

export function hasCommittedRestore(directory: string): boolean {
  return existsSync(join(directory, committedName));
}

/** Completes a committed restore and discards an incomplete one. It can be repeated after a crash. */
export async function completeRestore(directory: string): Promise<void> {
  await rm(join(directory, incompleteName), recursively);
  if (!hasCommittedRestore(directory)) return;
  const committed = join(directory, committedName);
  // The commit must be on the disk before the old data is deleted.
  await flushDirectory(directory);
  for (const name of await readdir(committed)) {
    await rm(join(directory, name), recursively);
    await rename(join(committed, name), join(directory, name));
  }
  await flushDirectory(directory);
  await rm(committed, recursively);
  // Otherwise, a later start could repeat the restore.
  await flushDirectory(directory);
}
