/**
 * Copies a window's cluster, snapshots and large draft to the storage of its new workspace. A move would lose
 * them when the user discards an untitled workspace and reopens the folder.
 */
import { constants, existsSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { dirname } from 'node:path';
import { flushTree } from '../../../base/files/flush.ts';
import { makeDirectory } from '../../../base/files/makeDirectory.ts';
import { readdir, rename, rm, stat } from '../../../base/files/retryingFs.ts';
import { retryWhileBusy } from '../../../base/files/retryWhileBusy.ts';
import { requireRoom } from '../../../base/storedData/requireRoom.ts';
import { resolveDataPaths } from './dataPaths.ts';
import { isLockedByOtherProcess, requestHandOver } from './handOver.ts';
import { measureDirectories } from './storedData.ts';

export interface WindowFiles {
  /** The extension's storage folder. */
  readonly directory: string;
  /** The file for a large value of the Publish form. */
  readonly draftFile: string;
}

/** `inUse`: another window runs the source's cluster. `occupied`: the target has its own data. */
export type CopyOutcome = 'done' | 'inUse' | 'occupied';

interface DirectoryCopy {
  readonly from: string;
  readonly to: string;
}

const recursively = { recursive: true, force: true };
/** Retention uses the file times for segments without timestamps. */
const copyOptions = { recursive: true, preserveTimestamps: true, mode: constants.COPYFILE_FICLONE };

/** @throws {Error} if the files do not fit or cannot be copied */
export async function copyWindowFiles(source: WindowFiles, target: WindowFiles): Promise<CopyOutcome> {
  if (existsSync(source.draftFile)) await copy(source.draftFile, target.draftFile);
  const copies: DirectoryCopy[] = [];
  let isOccupied = false;
  for (const { from, to } of listCopies(source, target)) {
    // This also waits for a previous extension host that is still stopping.
    await requestHandOver(from);
    if (await isLockedByOtherProcess(from)) return 'inUse';
    if (await hasFiles(from)) copies.push({ from, to });
    if (await hasFiles(to)) isOccupied = true;
  }
  if (copies.length === 0) return 'done';
  if (isOccupied) return 'occupied';
  await makeDirectory(target.directory);
  const { sizeBytes } = await measureDirectories(copies.map(({ from }) => from));
  requireRoom(target.directory, sizeBytes);
  try {
    for (const { from, to } of copies) {
      const isConsistent = await copyUnlocked(from, toStagingPath(to));
      if (!isConsistent) return 'inUse';
      await flushTree(toStagingPath(to));
    }
    for (const { to } of copies) {
      await rm(to, recursively);
      await rename(toStagingPath(to), to);
    }
    return 'done';
  } finally {
    for (const { to } of copies) await rm(toStagingPath(to), recursively);
  }
}

function listCopies(source: WindowFiles, target: WindowFiles): readonly DirectoryCopy[] {
  const from = resolveDataPaths(source.directory);
  const to = resolveDataPaths(target.directory);
  return [
    { from: from.dataDirectory, to: to.dataDirectory },
    { from: dirname(from.oldSaveFile), to: dirname(to.oldSaveFile) },
    { from: from.snapshotDirectory, to: to.snapshotDirectory },
  ];
}

/** Returns false if another process locks the directory before or during the copy. */
async function copyUnlocked(from: string, to: string): Promise<boolean> {
  // A new lock file changes the time of its directory.
  const { mtimeMs } = await stat(from);
  if (await isLockedByOtherProcess(from)) return false;
  await rm(to, recursively);
  await copy(from, to);
  return (await stat(from)).mtimeMs === mtimeMs;
}

function copy(from: string, to: string): Promise<void> {
  return retryWhileBusy(() => cp(from, to, copyOptions));
}

/** Hidden files, such as the lock and the summary, only describe the data. */
async function hasFiles(directory: string): Promise<boolean> {
  if (!existsSync(directory)) return false;
  return (await readdir(directory)).some((name) => !name.startsWith('.') || name === '.eddy-restore');
}

/** An interrupted copy must not look like a complete cluster. */
function toStagingPath(directory: string): string {
  return `${directory}.copying`;
}
