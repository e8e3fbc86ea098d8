/**
 * Prevents two processes from writing to one data directory. As in Kafka it uses a `.lock` file, which
 * identifies the holder.
 */

import { closeSync, openSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { errorCode } from '../../../base/errors.ts';
import { makeDirectory } from '../../../base/files/makeDirectory.ts';
import { rename, rm } from '../../../base/files/retryingFs.ts';
import { retryWhileBusy } from '../../../base/files/retryWhileBusy.ts';
import {
  formatCurrentProcess,
  isRunningLocally,
  type LockHolder,
  lockFileName,
  readLockHolder,
} from '../../../base/storedData/lockHolder.ts';
import { StorageError } from './storageError.ts';

/**
 * How long to wait for the lock. When a window reloads, the new extension host starts before the old one has
 * exited and released it.
 */
const defaultTimeoutMs = 5_000;
const pollIntervalMs = 100;

export class DirectoryLock {
  readonly #path: string;
  /** The open lock file, which shows on Windows that the holder is running. Undefined after the release. */
  #descriptor: number | undefined;

  private constructor(path: string, descriptor: number) {
    this.#path = path;
    this.#descriptor = descriptor;
  }

  /**
   * Acquires the lock, creating the directory if needed. Only the user can read a new one.
   * @throws StorageError if a running process still holds it after the timeout
   */
  static async acquire(directory: string, timeoutMs = defaultTimeoutMs): Promise<DirectoryLock> {
    await makeDirectory(directory, 0o700);
    const path = join(directory, lockFileName);
    const deadline = Date.now() + timeoutMs;
    for (;;) {
      const result = await tryAcquire(path);
      if (typeof result === 'number') return new DirectoryLock(path, result);
      if (Date.now() >= deadline) {
        const hint = `If that process is not a Kafka cluster, delete ${path}.`;
        const holderName = `process ${result.pid}${result.otherHost === undefined ? '' : ` on ${result.otherHost}`}`;
        throw new StorageError('EBUSY', `The data directory is in use by ${holderName}. ${hint}`);
      }
      await pause(pollIntervalMs);
    }
  }

  async release(): Promise<void> {
    const descriptor = this.#descriptor;
    if (descriptor === undefined) return;
    this.#descriptor = undefined;
    try {
      // Remove the file before closing it. Otherwise, this could remove the file of the next holder.
      await rm(this.#path, { force: true });
    } finally {
      closeSync(descriptor);
    }
  }
}

/** Returns the descriptor of the new lock file, or else the process that holds the lock. */
async function tryAcquire(path: string): Promise<number | LockHolder> {
  const text = formatCurrentProcess();
  for (;;) {
    try {
      return await retryWhileBusy(() => createLockFile(path, text));
    } catch (error) {
      if (errorCode(error) !== 'EEXIST') throw error;
    }
    const holder = await readLockHolder(path);
    // A process on another host cannot be checked, so it is assumed to be running.
    if (holder !== undefined && (holder.otherHost !== undefined || isRunningLocally(holder))) return holder;
    await removeStaleLock(path, holder?.text);
  }
}

/** Writes synchronously, to minimize the time in which the file is empty. */
function createLockFile(path: string, text: string): number {
  const descriptor = openSync(path, 'wx');
  try {
    writeFileSync(descriptor, text);
    return descriptor;
  } catch (error) {
    closeSync(descriptor);
    throw error;
  }
}

/**
 * Removes the lock file of a dead process by moving it aside. If two processes do this at the same time, the
 * slower process may move the lock file that the faster process has just created. The slower process detects
 * this from the file's content, and moves the file back.
 */
async function removeStaleLock(path: string, staleText: string | undefined): Promise<void> {
  const movedPath = `${path}.${process.pid}`;
  try {
    await rename(path, movedPath);
  } catch (error) {
    // The lock was already removed. Retrying would not fix any other error.
    if (errorCode(error) === 'ENOENT') return;
    throw error;
  }
  const moved = await readLockHolder(movedPath);
  if (moved !== undefined && moved.text !== staleText) await rename(movedPath, path);
  else await rm(movedPath, { force: true });
}
