/**
 * Creates a directory and its parents. Node's recursive `mkdir` loops forever if a parent exists but accepts
 * no entries, such as a deleted working directory or /proc.
 */
import { dirname } from 'node:path';
import { errorCode } from '../errors.ts';
import { mkdir, stat } from './retryingFs.ts';

export async function makeDirectory(path: string): Promise<void> {
  try {
    await createIfMissing(path);
  } catch (error) {
    const parent = dirname(path);
    if (errorCode(error) !== 'ENOENT' || parent === path) throw error;
    await makeDirectory(parent);
    await createIfMissing(path);
  }
}

async function createIfMissing(path: string): Promise<void> {
  try {
    await mkdir(path);
  } catch (error) {
    const stats = await stat(path).catch(() => undefined);
    if (stats?.isDirectory() !== true) throw error;
  }
}
