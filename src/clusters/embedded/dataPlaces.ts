/**
 * Where the cluster of a workspace is kept. VS Code gives a window the folder `<workspace>-1`, up to `-9`,
 * while the extension host of before a lost connection still has `<workspace>`; the cluster stays in one
 * place. It knows no VS Code.
 */
import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

/** Where the embedded cluster has its files. */
export interface Places {
  /** The directory of one that is kept. */
  readonly kept: string;
  /** What one in memory leaves for the next window, in a directory of its own. */
  readonly memoryFile: string;
}

/** @param storage the folder that VS Code has given to the extension */
export function placesIn(storage: string): Places {
  return { kept: directoryIn(storage, 'cluster'), memoryFile: join(directoryIn(storage, 'memory'), 'saved') };
}

function directoryIn(storage: string, name: string): string {
  const places = dataPlaces(join(storage, name));
  return places.find((place) => existsSync(place)) ?? places[0];
}

/** Wherever a cluster of the same workspace may be kept. */
export function dataPlaces(directory: string): readonly [string, ...string[]] {
  const storage = dirname(directory);
  const workspace = dirname(storage).replace(/(?<=[^/\\])-[1-9]$/, '');
  const place = (suffix: string): string =>
    join(`${workspace}${suffix}`, basename(storage), basename(directory));
  return [place(''), ...Array.from({ length: 9 }, (_, index) => place(`-${index + 1}`))];
}
