/** Describes and deletes the data of a workspace's stopped cluster, including a save of version 0.15. */
import { dirname, join } from 'node:path';
import { errorCode } from '../../../base/errors.ts';
import { readdir, stat } from '../../../base/files/retryingFs.ts';
import { hasOldSave } from '../../../base/storedData/oldSavePaths.ts';
import { readSaveSummary, type SaveSummary } from '../../../base/storedData/saveSummary.ts';
import { type ClusterDataPaths, listCandidateDirectories, listDataDirectories } from './dataPaths.ts';
import { deleteDirectory, listStoredData, requireUnlocked } from './storedData.ts';

export interface SavedData {
  /** Undefined after a crash, and for the data of version 0.4 and earlier. */
  readonly summary: SaveSummary | undefined;
}

/** A broker's directory, or a restore that is committed but not yet completed. */
const brokerDataName = /^(node-\d+|\.eddy-restore)$/;

/** Returns undefined if there is no data. Never rejects. */
export async function readSavedData(paths: ClusterDataPaths): Promise<SavedData | undefined> {
  const { dataDirectory, oldSaveFile } = paths;
  const isOnDisk = await hasDiskData(dataDirectory);
  if (!hasOldSave(oldSaveFile))
    return isOnDisk ? { summary: await readSaveSummary(dataDirectory) } : undefined;
  return { summary: isOnDisk ? undefined : await readSaveSummary(dirname(oldSaveFile)) };
}

/** @throws {Error} if another process is running the cluster. All windows without a folder share it. */
export async function deleteSavedData(paths: ClusterDataPaths): Promise<void> {
  await requireUnlocked(listStoredData(paths));
  for (const directory of listDataDirectories(paths)) await deleteEverywhere(directory);
}

export async function hasDiskData(dataDirectory: string): Promise<boolean> {
  try {
    return (await readdir(dataDirectory)).some((name) => brokerDataName.test(name));
  } catch (error) {
    // An unreadable directory may have data, so nothing may replace it.
    return errorCode(error) !== 'ENOENT' && errorCode(error) !== 'ENOTDIR';
  }
}

/** Returns false only if the topic's first partition is certainly empty on disk. Never rejects. */
export async function mayHaveMessages(
  { dataDirectory, oldSaveFile }: ClusterDataPaths,
  topic: string,
): Promise<boolean> {
  if (hasOldSave(oldSaveFile)) return true;
  const list = (directory: string): Promise<readonly string[]> =>
    readdir(directory).catch((error) => (errorCode(error) === 'ENOENT' ? [] : Promise.reject(error)));
  try {
    for (const broker of (await list(dataDirectory)).filter((name) => brokerDataName.test(name))) {
      if (!broker.startsWith('node-')) return true;
      const partition = join(dataDirectory, broker, `${topic}-0`);
      for (const name of await list(partition))
        if (name.endsWith('.log') && (await stat(join(partition, name))).size > 0) return true;
    }
    return false;
  } catch {
    return true;
  }
}

/** Deletes the directory in each storage folder of the workspace. */
export async function deleteEverywhere(path: string): Promise<void> {
  for (const directory of listCandidateDirectories(path)) await deleteDirectory(directory);
}
