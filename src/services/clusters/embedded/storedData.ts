/** Inspects the stored data of a workspace's cluster before a start or a deletion. It changes nothing. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { lockFileName } from '../../../base/storedData/lockHolder.ts';
import { listMemoryFiles } from '../../../base/storedData/memoryFilePaths.ts';
import { type AppliedFile, readAppliedFile } from '../../project/appliedFile.ts';
import type { ClusterDataPaths } from './dataPaths.ts';
import { isLockedByOtherProcess } from './handOver.ts';
import { type DataPlace, getPlaceDirectory } from './savedDataStore.ts';

export function hasStoredData(paths: ClusterDataPaths): boolean {
  return existsSync(paths.dataDirectory) || hasMemoryFile(paths);
}

/** Returns true if a cluster may be using the data. All windows without a folder share one data directory. */
export async function isStoredDataInUse(paths: ClusterDataPaths): Promise<boolean> {
  if (existsSync(join(paths.dataDirectory, lockFileName))) return true;
  return await isLockedByOtherProcess(getPlaceDirectory(paths, 'memory'));
}

/** Returns undefined if the cluster has no data in this place, or if its applied file is unknown. */
export async function readStoredAppliedFile(
  paths: ClusterDataPaths,
  place: DataPlace,
): Promise<AppliedFile | undefined> {
  const directory = getPlaceDirectory(paths, place);
  // The lock is checked first, because its holder saves the memory file before it releases the lock.
  const hasData = place === 'disk' || (await isLockedByOtherProcess(directory)) || hasMemoryFile(paths);
  return hasData ? await readAppliedFile(directory) : undefined;
}

function hasMemoryFile({ memoryFile }: ClusterDataPaths): boolean {
  return listMemoryFiles(memoryFile).some((path) => existsSync(path));
}
