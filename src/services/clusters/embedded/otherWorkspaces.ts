/**
 * Lists and deletes the stored clusters of other workspaces. VS Code never removes a workspace's storage, not
 * even after its folder has been moved or deleted.
 */
import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { basename, dirname, isAbsolute, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { mapConcurrently } from '../../../base/async/mapConcurrently.ts';
import { makeDirectory } from '../../../base/files/makeDirectory.ts';
import { readSmallFile } from '../../../base/files/readSmallFile.ts';
import { readdir } from '../../../base/files/retryingFs.ts';
import { isObject } from '../../../base/json/isObject.ts';
import { tryParseJson } from '../../../base/json/tryParseJson.ts';
import type { Localizer } from '../../../base/localizer.ts';
import { listCandidateDirectories } from './dataPaths.ts';
import { deleteDirectory, findLockHolder, measureDirectories, requireUnlocked } from './storedData.ts';
import type { WindowContext } from './windowStorage.ts';

type StorageFolders = Pick<WindowContext, 'workspaceDirectory' | 'globalDirectory'>;

export interface OtherCluster {
  /** The extension's storage folder. */
  readonly directory: string;
  /**
   * The paths of the workspace's folders, or else its name. Empty if both are unknown, and undefined for the
   * windows without a folder.
   */
  readonly folders: readonly string[] | undefined;
  /** True if none of the folders exists. They can also be on a drive that is not connected. */
  readonly isFolderMissing: boolean;
  /** Includes the snapshots. Undefined if a directory is unreadable. */
  readonly sizeBytes: number | undefined;
  /** The time of the latest change of a file. Each start and stop changes one. */
  readonly usedAtMs: number | undefined;
  readonly isRunning: boolean;
}

const foldersFileName = 'folders.json';
/** A suffix marks the remains of an interrupted copy, conversion or deletion. */
const dataName = /^(cluster|memory|snapshots)(\.|$)/;
const maxConcurrentClusters = 8;

/** VS Code records no folders for a remote or untitled workspace. */
export async function recordFolders(workspaceDirectory: string, folders: readonly string[]): Promise<void> {
  const [path] = listCandidateDirectories(join(workspaceDirectory, foldersFileName));
  const text = JSON.stringify({ folders });
  if ((await readSmallFile(path)) === text) return;
  await makeDirectory(dirname(path));
  await writeFile(path, text);
}

/** Returns the largest cluster first. */
export async function listOtherClusters(storage: StorageFolders): Promise<readonly OtherCluster[]> {
  const { globalDirectory } = storage;
  const clusters = await mapConcurrently(
    await listOtherStorages(storage),
    maxConcurrentClusters,
    async (directory) => {
      const data = await listData(directory).catch(() => []);
      if (data.length === 0) return [];
      const folders = directory === globalDirectory ? undefined : await readFolders(directory);
      const isFolderMissing = folders !== undefined && folders.length > 0 && folders.every(isMissing);
      const usage = await measureDirectories(data).catch(() => undefined);
      const usedAtMs = usage?.changedAtMs || undefined;
      const isRunning = await findLockHolder(data).then(
        (holder) => holder !== undefined,
        () => true,
      );
      return [{ directory, folders, isFolderMissing, sizeBytes: usage?.sizeBytes, usedAtMs, isRunning }];
    },
  );
  return clusters.flat().sort((a, b) => (b.sizeBytes ?? 0) - (a.sizeBytes ?? 0));
}

/**
 * Deletes the data and the snapshots. The workspace's other files stay.
 * @throws {Error} if the cluster is running
 */
export async function deleteOtherCluster({ directory }: OtherCluster, l10n: Localizer): Promise<void> {
  const data = await listData(directory);
  await requireUnlocked(data, l10n);
  for (const path of data) await deleteDirectory(path);
}

/** Both folders end with the extension's ID: `globalStorage/ID` and `workspaceStorage/WORKSPACE/ID`. */
async function listOtherStorages({
  workspaceDirectory,
  globalDirectory,
}: StorageFolders): Promise<readonly string[]> {
  if (workspaceDirectory === undefined) {
    const root = join(globalDirectory, '..', '..', 'workspaceStorage');
    return existsSync(root) ? await listStorages(root, basename(globalDirectory)) : [];
  }
  const own = listCandidateDirectories(join(workspaceDirectory, 'cluster')).map((path) => dirname(path));
  const all = await listStorages(join(workspaceDirectory, '..', '..'), basename(workspaceDirectory));
  return [globalDirectory, ...all.filter((directory) => !own.includes(directory))];
}

async function listStorages(root: string, extensionId: string): Promise<readonly string[]> {
  return (await readdir(root)).map((workspace) => join(root, workspace, extensionId));
}

async function listData(directory: string): Promise<readonly string[]> {
  const names = (await readdir(directory)).filter((name) => dataName.test(name));
  return names.sort().map((name) => join(directory, name));
}

/** For a workspace that this version has not opened, VS Code's own files provide a path or a name. */
async function readFolders(directory: string): Promise<readonly string[]> {
  const { folders } = await readObject(join(directory, foldersFileName));
  if (Array.isArray(folders) && folders.length > 0) return folders.map(String);
  const { folder, workspace } = await readObject(join(directory, '..', 'workspace.json'));
  const uri = folder ?? workspace;
  if (typeof uri === 'string') return [toPath(uri)];
  const { name } = await readObject(join(directory, '..', 'meta.json'));
  return typeof name === 'string' ? [name] : [];
}

function isMissing(folder: string): boolean {
  return isAbsolute(folder) && !existsSync(folder);
}

async function readObject(path: string): Promise<Readonly<Record<string, unknown>>> {
  const value = tryParseJson(await readSmallFile(path));
  return isObject(value) ? value : {};
}

function toPath(uri: string): string {
  try {
    return fileURLToPath(uri);
  } catch {
    return uri;
  }
}
