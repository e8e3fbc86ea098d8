/**
 * Prevents two processes from writing to one data directory. As in Kafka it uses a `.lock` file, which
 * identifies the holder.
 */

import { writeFileSync } from 'node:fs';
import { mkdir, readFile, rename, rm, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { errorCode } from '../base/errors.ts';
import {
  describeProcess,
  formatCurrentProcess,
  isRunning,
  type ProcessIdentity,
  parseProcess,
} from './processIdentity.ts';
import { StorageError } from './storageError.ts';

/**
 * How long to wait for the lock. When a window reloads, the new extension host starts before the old one has
 * exited and released it.
 */
const defaultTimeoutMs = 5_000;
const pollIntervalMs = 100;

export class DirectoryLock {
  readonly #path: string;

  private constructor(path: string) {
    this.#path = path;
  }

  /**
   * Acquires the lock, creating the directory if needed.
   * @throws StorageError if a running process still holds it after the timeout
   */
  static async acquire(directory: string, timeoutMs = defaultTimeoutMs): Promise<DirectoryLock> {
    await makeDirectory(directory);
    const path = join(directory, '.lock');
    const deadline = Date.now() + timeoutMs;
    for (;;) {
      const holder = await tryAcquire(path);
      if (holder === undefined) return new DirectoryLock(path);
      if (Date.now() >= deadline) {
        const hint = `If that process is not a Kafka cluster, delete ${path}.`;
        const holderName = describeProcess(holder);
        throw new StorageError('EBUSY', `The data directory is in use by ${holderName}. ${hint}`);
      }
      await pause(pollIntervalMs);
    }
  }

  async release(): Promise<void> {
    await rm(this.#path, { force: true });
  }
}

/**
 * Creates a directory and its parents. Node's recursive `mkdir` loops forever on file systems such as /proc.
 */
async function makeDirectory(path: string): Promise<void> {
  const parent = dirname(path);
  if (parent !== path && !(await exists(parent))) await makeDirectory(parent);
  try {
    await mkdir(path);
  } catch (error) {
    const isDirectory = await stat(path)
      .then((stats) => stats.isDirectory())
      .catch(() => false);
    if (!isDirectory) throw error;
  }
}

async function exists(path: string): Promise<boolean> {
  return stat(path)
    .then(() => true)
    .catch(() => false);
}

/** Returns undefined if the lock was acquired, or else the process that holds it. */
async function tryAcquire(path: string): Promise<ProcessIdentity | undefined> {
  for (;;) {
    try {
      // Write synchronously, to minimize the time in which the file is empty.
      writeFileSync(path, formatCurrentProcess(), { flag: 'wx' });
      return undefined;
    } catch (error) {
      if (!hasErrorCode(error, 'EEXIST')) throw error;
    }
    const holder = await readHolder(path);
    if (holder !== undefined && isRunning(holder.process)) return holder.process;
    await removeStaleLock(path, holder?.text);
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
    if (hasErrorCode(error, 'ENOENT')) return;
    throw error;
  }
  const moved = await readHolder(movedPath);
  if (moved !== undefined && moved.text !== staleText) await rename(movedPath, path);
  else await rm(movedPath, { force: true });
}

async function readHolder(
  path: string,
): Promise<{ readonly text: string; readonly process: ProcessIdentity } | undefined> {
  const text = await readFile(path, 'utf8').catch(() => '');
  const holder = parseProcess(text);
  return holder && { text, process: holder };
}

function hasErrorCode(error: unknown, code: string): boolean {
  return errorCode(error) === code;
}
