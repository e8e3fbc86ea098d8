/** Compares two paths as text. It does not resolve symbolic links. */
import { isAbsolute, relative, sep } from 'node:path';

/** Returns true if `path` is the folder itself, or is inside it. */
export function containsPath(folder: string, path: string): boolean {
  const relativePath = relative(folder, path);
  return !isAbsolute(relativePath) && relativePath.split(sep)[0] !== '..';
}
