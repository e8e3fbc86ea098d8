/**
 * Creates or replaces a file atomically, by writing a temporary file and renaming it. Readers see either the
 * old or the new contents, and a failure leaves the old file intact. The directory must exist.
 */
import { randomUUID } from 'node:crypto';
import { readdirSync, statSync, unlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { flushContents } from './flush.ts';
import { rename, renameSync, rm, rmSync, writeFile } from './retryingFs.ts';

/** The writer of a snapshot adds a second suffix. */
const temporaryFileName = /^\.eddy-[\da-f-]{36}(?:\.tmp)+$/;
/** A temporary file that has changed more recently may belong to a running write of another process. */
const maxTemporaryAgeMs = 60 * 60_000;

type Contents = string | Uint8Array;

interface ReplaceOptions {
  /** The permissions of the new file. It does not inherit those of the old file. */
  readonly mode?: number;
}

export function replaceFile(path: string, contents: Contents, options: ReplaceOptions = {}): Promise<void> {
  return replaceFileWith(path, (temporaryPath) => writeFile(temporaryPath, contents, options));
}

/** @param write creates the temporary file. It can throw to keep the old file. */
export async function replaceFileWith(
  path: string,
  write: (temporaryPath: string) => void | Promise<void>,
): Promise<void> {
  removeAbandonedFiles(dirname(path));
  const temporaryPath = createTemporaryPath(path);
  try {
    await write(temporaryPath);
    await flushContents(temporaryPath);
    await rename(temporaryPath, path);
  } catch (error) {
    // A failed cleanup must not hide the original error.
    await rm(temporaryPath, { force: true }).catch(() => undefined);
    throw error;
  }
}

/** The variant of `replaceFile` for synchronous code. It blocks the thread while the file is busy. */
export function replaceFileSync(path: string, contents: Contents, options: ReplaceOptions = {}): void {
  removeAbandonedFiles(dirname(path));
  const temporaryPath = createTemporaryPath(path);
  try {
    writeFileSync(temporaryPath, contents, { ...options, flag: 'wx', flush: true });
    renameSync(temporaryPath, path);
  } catch (error) {
    try {
      rmSync(temporaryPath, { force: true });
    } catch {
      // A failed cleanup must not hide the original error.
    }
    throw error;
  }
}

/** Deletes the temporary files of processes that ended during a write. Never throws. */
export function removeAbandonedFiles(directory: string): void {
  try {
    for (const name of readdirSync(directory)) {
      if (!temporaryFileName.test(name)) continue;
      const path = join(directory, name);
      if (Date.now() - statSync(path).mtimeMs > maxTemporaryAgeMs) unlinkSync(path);
    }
  } catch {
    // The next write to this directory tries again.
  }
}

/**
 * The name is unique, because several windows can write the same file. It omits the file's name, which may
 * already have the maximum length.
 */
function createTemporaryPath(path: string): string {
  return join(dirname(path), `.eddy-${randomUUID()}.tmp`);
}
