/**
 * Keeps two processes from writing to one data directory: a `.lock` file, as Kafka has one, that names its
 * holder.
 */

import { writeFileSync } from 'node:fs';
import { mkdir, readFile, rename, rm, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { errorCode } from '../base/errors.ts';
import { describeProcess, isRunning, type ProcessName, parseProcess, thisProcess } from './processName.ts';
import { StorageError } from './storageError.ts';

/** A window that reloads starts the new host before the old one is quite gone. */
const patienceMs = 5_000;
const pollMs = 100;

export class DirectoryLock {
  readonly #path: string;

  private constructor(path: string) {
    this.#path = path;
  }

  /** Makes the directory if need be. @throws StorageError when another living process has it */
  static async take(directory: string, waitMs = patienceMs): Promise<DirectoryLock> {
    await makeDirectory(directory);
    const path = join(directory, '.lock');
    const deadline = Date.now() + waitMs;
    for (;;) {
      const holder = await tryTake(path);
      if (holder === undefined) return new DirectoryLock(path);
      if (Date.now() >= deadline) {
        const how = `If that process is not a Kafka cluster, delete ${path}.`;
        const who = describeProcess(holder);
        throw new StorageError('EBUSY', `The data directory is in use by ${who}. ${how}`);
      }
      await pause(pollMs);
    }
  }

  async release(): Promise<void> {
    await rm(this.#path, { force: true });
  }
}

/** With those above it. Node's own way of that never ends where a directory takes no entries, as /proc. */
async function makeDirectory(path: string): Promise<void> {
  const above = dirname(path);
  if (above !== path && !(await exists(above))) await makeDirectory(above);
  try {
    await mkdir(path);
  } catch (error) {
    const isThere = await stat(path)
      .then((found) => found.isDirectory())
      .catch(() => false);
    if (!isThere) throw error;
  }
}

async function exists(path: string): Promise<boolean> {
  return stat(path)
    .then(() => true)
    .catch(() => false);
}

/** @returns the process that has it, undefined when it is ours now */
async function tryTake(path: string): Promise<ProcessName | undefined> {
  for (;;) {
    try {
      // At once, so that hardly anybody ever finds it empty.
      writeFileSync(path, thisProcess(), { flag: 'wx' });
      return undefined;
    } catch (error) {
      if (!isCode(error, 'EEXIST')) throw error;
    }
    const holder = await readHolder(path);
    if (holder !== undefined && isRunning(holder.process)) return holder.process;
    await moveAway(path, holder?.text);
  }
}

/**
 * Of two who find a dead process's lock, one moves it away; what the other moves then is not dead, and goes
 * back.
 */
async function moveAway(path: string, dead: string | undefined): Promise<void> {
  const aside = `${path}.${process.pid}`;
  try {
    await rename(path, aside);
  } catch (error) {
    // Gone already; anything else stays as it is however often one tries.
    if (isCode(error, 'ENOENT')) return;
    throw error;
  }
  const moved = await readHolder(aside);
  if (moved !== undefined && moved.text !== dead) await rename(aside, path);
  else await rm(aside, { force: true });
}

async function readHolder(
  path: string,
): Promise<{ readonly text: string; readonly process: ProcessName } | undefined> {
  const text = await readFile(path, 'utf8').catch(() => '');
  const holder = parseProcess(text);
  return holder && { text, process: holder };
}

function isCode(error: unknown, code: string): boolean {
  return errorCode(error) === code;
}
