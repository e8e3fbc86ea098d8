/** Relates an absolute path to the root folders of the project. */

import { basename, relative, sep } from 'node:path';
import { containsPath } from '../../../base/files/containsPath.ts';

/** Returns the innermost folder that contains the file. */
export function findRootFolder(folders: readonly string[], file: string): string | undefined {
  const containing = folders.filter((folder) => containsPath(folder, file));
  return containing.sort((a, b) => b.length - a.length)[0];
}

/**
 * Returns a relative path with forward slashes. It starts with the folder's name if there are several
 * folders.
 */
export function toDisplayPath(folders: readonly string[], file: string): string {
  const folder = findRootFolder(folders, file);
  if (folder === undefined) return file;
  const path = relative(folder, file).replaceAll(sep, '/');
  return folders.length > 1 ? `${basename(folder)}/${path}` : path;
}
