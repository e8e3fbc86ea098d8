/**
 * Finds the directories in which a workspace's cluster is stored. After a remote window loses its connection,
 * the old extension host can still lock the storage folder `<workspace>`. VS Code then gives the new window
 * one of `<workspace>-1` to `<workspace>-9`. The new window must still find the same cluster data.
 */
import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

/** The storage paths of the embedded cluster. */
export interface ClusterDataPaths {
  /** The data directory of a stored cluster. */
  readonly dataDirectory: string;
  /** The file to which version 0.15 and earlier saved a cluster in memory. It has its own directory. */
  readonly oldSaveFile: string;
  /** The directory of the named snapshots. */
  readonly snapshotDirectory: string;
}

/** @param storage the extension's workspace storage folder */
export function resolveDataPaths(storage: string): ClusterDataPaths {
  return {
    dataDirectory: resolveDirectory(storage, 'cluster'),
    oldSaveFile: join(resolveDirectory(storage, 'memory'), 'saved'),
    snapshotDirectory: resolveDirectory(storage, 'snapshots'),
  };
}

/** Returns the directories that can have the cluster's data and its lock. */
export function listDataDirectories({ dataDirectory, oldSaveFile }: ClusterDataPaths): readonly string[] {
  return [dataDirectory, dirname(oldSaveFile)];
}

/** The prefix avoids the file names that Windows reserves, such as `con`. */
export function toSnapshotPath(snapshotDirectory: string, name: string): string {
  return join(snapshotDirectory, `snapshot-${name}.bin`);
}

function resolveDirectory(storage: string, name: string): string {
  const candidates = listCandidateDirectories(join(storage, name));
  return candidates.find((candidate) => existsSync(candidate)) ?? candidates[0];
}

/** Returns `directory` in each storage folder that VS Code may use for this workspace. */
export function listCandidateDirectories(directory: string): readonly [string, ...string[]] {
  const storage = dirname(directory);
  const workspace = dirname(storage).replace(/(?<=[^/\\])-[1-9]$/, '');
  const withSuffix = (suffix: string): string =>
    join(`${workspace}${suffix}`, basename(storage), basename(directory));
  return [withSuffix(''), ...Array.from({ length: 9 }, (_, index) => withSuffix(`-${index + 1}`))];
}
