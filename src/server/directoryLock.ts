/**
 * Keeps two processes from writing to one data directory: a `.lock` file, as Kafka has one, that names its
 * holder.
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
} from './processName.ts';
import { StorageError } from './storageError.ts';

/** A window that reloads starts the new host before the old one is quite gone. */
const defaultTimeoutMs = 5_000;
const pollIntervalMs = 100;

export class DirectoryLock {
  readonly #path: string;

  private constructor(path: string) {
    this.#path = path;
  }

  /** Makes the directory if need be. @throws StorageError when another living process has it */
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

/** With those above it. Node's own way of that never ends where a directory takes no entries, as /proc. */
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

/** @returns the process that has it, undefined when it is ours now */
async function tryAcquire(path: string): Promise<ProcessIdentity | undefined> {
  for (;;) {
    try {
      // At once, so that hardly anybody ever finds it empty.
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
 * Of two who find a dead process's lock, one moves it away; what the other moves then is not dead, and goes
 * back.
 */
async function removeStaleLock(path: string, staleText: string | undefined): Promise<void> {
  const movedPath = `${path}.${process.pid}`;
  try {
    await rename(path, movedPath);
  } catch (error) {
    // Gone already; anything else stays as it is however often one tries.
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
