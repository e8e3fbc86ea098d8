/**
 * Makes files survive a power failure. A rename can reach the disk before the contents of the renamed file,
 * so flush the file first. Flush its directory afterwards, before you delete any other copy of the data.
 */
import { join } from 'node:path';
import { errorCode } from '../errors.ts';
import { readFolder } from './readFolder.ts';
import { open } from './retryingFs.ts';
import { retryWhileBusy } from './retryWhileBusy.ts';

export function flushContents(file: string): Promise<void> {
  // Only Windows requires write access.
  return flush(file, process.platform === 'win32' ? 'r+' : 'r');
}

/** Flushes the names in a directory. Windows and some shared folders do not support that. */
export async function flushDirectory(directory: string): Promise<void> {
  if (process.platform === 'win32') return;
  try {
    await flush(directory, 'r');
  } catch (error) {
    if (errorCode(error) !== 'EINVAL' && errorCode(error) !== 'ENOTSUP') throw error;
  }
}

/** Flushes a directory and everything in it, except the contents of the files that `canSkip` accepts. */
export async function flushTree(directory: string, canSkip?: (file: string) => boolean): Promise<void> {
  for (const entry of await retryWhileBusy(() => readFolder(directory))) {
    const path = join(directory, entry.name);
    if (entry.isDirectory()) await flushTree(path, canSkip);
    else if (entry.isFile() && !canSkip?.(path)) await flushContents(path);
  }
  await flushDirectory(directory);
}

async function flush(path: string, flags: 'r' | 'r+'): Promise<void> {
  const handle = await open(path, flags);
  try {
    await handle.sync();
  } finally {
    await handle.close();
  }
}
