/**
 * Where the cluster of a workspace is kept. VS Code gives a window the folder `<workspace>-1`, up to `-9`,
 * while the extension host of before a lost connection still has `<workspace>`; the cluster stays in one
 * place. It knows no VS Code.
 */
import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

/** Where the embedded cluster has its files. */
export interface ClusterDataPaths {
  /** The directory of one that is kept. */
  readonly dataDirectory: string;
  /** What one in memory leaves for the next window, in a directory of its own. */
  readonly memoryFile: string;
}

/** @param storage the folder that VS Code has given to the extension */
export function resolveDataPaths(storage: string): ClusterDataPaths {
  return {
    dataDirectory: resolveDirectory(storage, 'cluster'),
    memoryFile: join(resolveDirectory(storage, 'memory'), 'saved'),
  };
}

function resolveDirectory(storage: string, name: string): string {
  const candidates = listCandidateDirectories(join(storage, name));
  return candidates.find((candidate) => existsSync(candidate)) ?? candidates[0];
}

/** Wherever a cluster of the same workspace may be kept. */
export function listCandidateDirectories(directory: string): readonly [string, ...string[]] {
  const storage = dirname(directory);
  const workspace = dirname(storage).replace(/(?<=[^/\\])-[1-9]$/, '');
  const withSuffix = (suffix: string): string =>
    join(`${workspace}${suffix}`, basename(storage), basename(directory));
  return [withSuffix(''), ...Array.from({ length: 9 }, (_, index) => withSuffix(`-${index + 1}`))];
}
