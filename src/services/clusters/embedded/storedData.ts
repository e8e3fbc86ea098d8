/** Inspects and deletes the directories in which a workspace's cluster is stored. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { errorCode } from '../../../base/errors.ts';
import { readFolder } from '../../../base/files/readFolder.ts';
import { rename, rm, stat } from '../../../base/files/retryingFs.ts';
import { englishLocalizer, type Localizer } from '../../../base/localizer.ts';
import {
  isRunningLocally,
  type LockHolder,
  lockFileName,
  readLockHolder,
} from '../../../base/storedData/lockHolder.ts';
import { type ClusterDataPaths, listCandidateDirectories, listDataDirectories } from './dataPaths.ts';

const recursively = { recursive: true, force: true };

/** Returns the directories that have the workspace's data, in all of its storage folders. */
export function listStoredData(paths: ClusterDataPaths): readonly string[] {
  return listDataDirectories(paths).flatMap(listCandidateDirectories).filter(existsSync);
}

/**
 * Returns another process that may be running a cluster in one of the directories. As at a start, a process
 * on another host counts as running, because it cannot be checked.
 * @throws {Error} if a lock file is unreadable
 */
export async function findLockHolder(directories: readonly string[]): Promise<LockHolder | undefined> {
  for (const directory of directories) {
    const holder = await readLockHolder(join(directory, lockFileName)).catch(ignoreMissing);
    if (holder !== undefined && (holder.otherHost !== undefined || isRunningLocally(holder))) return holder;
  }
  return undefined;
}

/** Call this directly before a deletion, because another window can start the cluster during a prompt. */
export async function requireUnlocked(
  directories: readonly string[],
  l10n: Localizer = englishLocalizer,
): Promise<void> {
  const holder = await findLockHolder(directories);
  if (holder === undefined) return;
  if (holder.otherHost === undefined)
    throw new Error(
      l10n.t('Another window is running the cluster. Stop it there before you delete its stored data.'),
    );
  throw new Error(
    l10n.t(
      'The cluster may be running on {0}. Stop it there before you delete its stored data. If it is not running, delete {1}.',
      holder.otherHost,
      holder.path,
    ),
  );
}

/** Renames the directory first, so that an interruption leaves no partial cluster. */
export async function deleteDirectory(directory: string): Promise<void> {
  const deleted = `${directory}.deleted`;
  await rm(deleted, recursively);
  if (existsSync(directory)) await rename(directory, deleted);
  await rm(deleted, recursively);
}

export interface DiskUsage {
  readonly sizeBytes: number;
  /** The time of the latest change of a file. It is 0 if there is no file. */
  readonly changedAtMs: number;
}

/** Measures all files. It skips those that a running cluster removes meanwhile. */
export async function measureDirectories(directories: readonly string[]): Promise<DiskUsage> {
  let sizeBytes = 0;
  let changedAtMs = 0;
  for (const directory of directories) {
    for (const entry of (await readFolder(directory).catch(ignoreMissing)) ?? []) {
      const path = join(directory, entry.name);
      const usage = entry.isDirectory() ? await measureDirectories([path]) : await measureFile(path);
      sizeBytes += usage.sizeBytes;
      changedAtMs = Math.max(changedAtMs, usage.changedAtMs);
    }
  }
  return { sizeBytes, changedAtMs };
}

async function measureFile(path: string): Promise<DiskUsage> {
  const stats = await stat(path).catch(ignoreMissing);
  return { sizeBytes: stats?.size ?? 0, changedAtMs: stats?.mtimeMs ?? 0 };
}

function ignoreMissing(error: unknown): undefined {
  if (errorCode(error) !== 'ENOENT' && errorCode(error) !== 'ENOTDIR') throw error;
}
