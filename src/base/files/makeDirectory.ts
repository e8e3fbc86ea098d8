/**
 * Creates a directory and its parents. Node's recursive `mkdir` loops forever if a parent exists but accepts
 * no entries, such as a deleted working directory or /proc.
 */
import { dirname } from 'node:path';
import { errorCode } from '../errors.ts';
import { mkdir, stat } from './retryingFs.ts';

/** @param mode the permissions of the directory itself, if it is new */
export async function makeDirectory(path: string, mode?: number): Promise<void> {
  try {
    await createIfMissing(path, mode);
  } catch (error) {
    const parent = dirname(path);
    if (errorCode(error) !== 'ENOENT' || parent === path) throw error;
    await makeDirectory(parent);
    await createIfMissing(path, mode);
  }
}

async function createIfMissing(path: string, mode: number | undefined): Promise<void> {
  try {
    await mkdir(path, mode);
  } catch (error) {
    const stats = await stat(path).catch(() => undefined);
    if (stats?.isDirectory() !== true) throw error;
  }
}
