/**
 * The private folder for the files of a temporary cluster. It is created with the first write, in the user's
 * cache folder, because the system's temporary folder can be stored in memory. A lock file identifies the
 * process that owns the folder, so that a later start can remove the folder after a crash.
 */
import { randomUUID } from 'node:crypto';
import { closeSync, existsSync, mkdirSync, openSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { listAncestors } from '../../../base/files/listAncestors.ts';
import { readdir, rm } from '../../../base/files/retryingFs.ts';
import { getUserCacheFolder } from '../../../base/files/userCacheFolder.ts';
import {
  formatCurrentProcess,
  isRunningLocally,
  type LockHolder,
  readLockHolder,
} from '../../../base/storedData/lockHolder.ts';
import { readFreeBytes } from '../../../base/storedData/readFreeBytes.ts';

const lockSuffix = '.lock';
const pidNamespacePath = '/proc/self/ns/pid';

export class OverflowFolder {
  readonly path = join(getParentFolder(), `${readPidNamespace()}.${randomUUID()}`);
  /** The open lock file, which shows on Windows that the process is running. */
  #lock: number | undefined;

  /** Creates the lock and the folder if they do not exist. A cache cleaner can remove them at any time. */
  create(): void {
    const lockPath = this.path + lockSuffix;
    if (!existsSync(lockPath)) {
      createFolders(dirname(this.path));
      const previous = this.#lock;
      this.#lock = createLock(lockPath);
      if (previous !== undefined) closeSync(previous);
    }
    createFolders(this.path);
  }

  /** Returns the folder, or its nearest ancestor before the first write. */
  findExistingPath(): string {
    return listAncestors(this.path).find((folder) => existsSync(folder)) ?? this.path;
  }

  readFreeBytes(): number {
    return readFreeBytes(this.findExistingPath());
  }

  async remove(): Promise<void> {
    if (this.#lock === undefined) return;
    closeSync(this.#lock);
    this.#lock = undefined;
    await removeWithLock(this.path);
  }
}

/** Removes the folders of the processes that have ended. A folder that fails is left to the next start. */
export async function removeAbandonedFolders(): Promise<void> {
  if (!hasParentFolder()) return;
  const parent = getParentFolder();
  const names = await readdir(parent).catch(() => []);
  const locks = names.filter((name) => name.endsWith(lockSuffix));
  await Promise.allSettled(locks.map((name) => removeIfAbandoned(join(parent, name))));
}

async function removeIfAbandoned(lockPath: string): Promise<void> {
  const holder = await readLockHolder(lockPath);
  // A process on another host cannot be checked, and this process can run several clusters.
  if (holder === undefined || holder.otherHost !== undefined || holder.text === formatCurrentProcess())
    return;
  if (mayBeHidden(holder) || isRunningLocally(holder)) return;
  await removeWithLock(lockPath.slice(0, -lockSuffix.length));
}

/** A sandbox on Linux can share the host name and the cache folder, but has its own process IDs. */
function mayBeHidden({ path, stamp }: LockHolder): boolean {
  const namespace = /^(\d+)\./.exec(basename(path))?.[1];
  if (namespace === undefined || Number(namespace) === readPidNamespace()) return false;
  // The stamp starts with the ID of the boot.
  return stamp === undefined || formatCurrentProcess().includes(` ${stamp.split('/')[0]}/`);
}

/** Returns 0 on a system without namespaces. */
function readPidNamespace(): number {
  return existsSync(pidNamespacePath) ? statSync(pidNamespacePath).ino : 0;
}

/** The lock is last, so that a later start continues an interrupted removal. */
async function removeWithLock(folder: string): Promise<void> {
  await rm(folder, { recursive: true, force: true });
  await rm(folder + lockSuffix, { force: true });
}

/** Node's recursive `mkdir` can loop forever. See `makeDirectory`. */
function createFolders(path: string): void {
  for (const folder of listAncestors(path).toReversed())
    if (!existsSync(folder)) mkdirSync(folder, { mode: 0o700 });
}

function createLock(path: string): number {
  writeFileSync(path, formatCurrentProcess(), { mode: 0o600 });
  return openSync(path, 'r');
}

/** Returns false for a user without a home folder, as in some containers. */
export function hasParentFolder(): boolean {
  try {
    getParentFolder();
    return true;
  } catch {
    return false;
  }
}

export function getParentFolder(): string {
  return resolve(process.env.EDDY_CACHE_DIR || getUserCacheFolder(), 'overflow');
}
