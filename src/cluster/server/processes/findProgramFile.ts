/** Confirms that an argument is a file, and returns its path in the form of `ClientProcess.program`. */
import { stat } from 'node:fs/promises';
import { relative, resolve } from 'node:path';
import { containsPath } from '../../../base/files/containsPath.ts';

/** @param suffixes the endings that the runtime tries, in order */
export async function findProgramFile(
  argument: string,
  folder: string | undefined,
  suffixes: readonly string[] = [''],
): Promise<string | undefined> {
  if (folder === undefined || argument === '' || argument.startsWith('-')) return undefined;
  for (const suffix of suffixes) {
    const path = resolve(folder, argument + suffix);
    const stats = await stat(path).catch(() => undefined);
    if (stats?.isFile()) return shortenProgramPath(path, folder);
  }
  return undefined;
}

export function shortenProgramPath(path: string, folder: string | undefined): string {
  return folder !== undefined && containsPath(folder, path) ? relative(folder, path) : path;
}
