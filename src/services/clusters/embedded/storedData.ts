/** Inspects the stored data of a workspace's cluster. It changes nothing. */
import { existsSync } from 'node:fs';
import { type ClusterDataPaths, listDataDirectories } from './dataPaths.ts';
import { isLockedByOtherProcess } from './handOver.ts';

export function hasStoredData(paths: ClusterDataPaths): boolean {
  return listDataDirectories(paths).some(existsSync);
}

/** Returns true if a cluster may be using the data. All windows without a folder share one data directory. */
export async function isStoredDataInUse(paths: ClusterDataPaths): Promise<boolean> {
  return (await Promise.all(listDataDirectories(paths).map(isLockedByOtherProcess))).includes(true);
}
