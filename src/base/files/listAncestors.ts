/** Lists the folders of an upward search. */
import { dirname, resolve } from 'node:path';

/** Returns the absolute path itself, and then each of its parents. */
export function listAncestors(path: string): readonly string[] {
  const current = resolve(path);
  return dirname(current) === current ? [current] : [current, ...listAncestors(dirname(current))];
}
