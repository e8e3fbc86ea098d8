/**
 * Creates or replaces a file atomically, by writing a temporary file and renaming it. Readers see either the
 * old or the new contents, and a failure leaves the old file intact. The directory must exist.
 */
import { randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { rename, renameSync, rm, rmSync, writeFile } from './retryingFs.ts';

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
  const temporaryPath = createTemporaryPath(path);
  try {
    await write(temporaryPath);
    await rename(temporaryPath, path);
  } catch (error) {
    // A failed cleanup must not hide the original error.
    await rm(temporaryPath, { force: true }).catch(() => undefined);
    throw error;
  }
}

/** The variant of `replaceFile` for synchronous code. It blocks the thread while the file is busy. */
export function replaceFileSync(path: string, contents: Contents, options: ReplaceOptions = {}): void {
  const temporaryPath = createTemporaryPath(path);
  try {
    writeFileSync(temporaryPath, contents, { ...options, flag: 'wx' });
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

/** Returns true for the name of a temporary file. Such a file remains if the process ends during a write. */
export function isTemporaryFileName(name: string): boolean {
  return /^eddy-[\da-f-]{36}\.tmp$/.test(name);
}

/**
 * The name is unique, because several windows can write the same file. It omits the file's name, which may
 * already have the maximum length.
 */
function createTemporaryPath(path: string): string {
  return join(dirname(path), `eddy-${randomUUID()}.tmp`);
}
