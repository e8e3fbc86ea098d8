/**
 * The data of a workspace's stopped cluster: a data directory, or the memory file of version 0.15 or earlier.
 * A conversion deletes its source last, so an interruption leaves the data in one place or in both.
 */
import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { errorCode, errorMessage } from '../../../base/errors.ts';
import { makeDirectory } from '../../../base/files/makeDirectory.ts';
import { readdir, rename, writeFile } from '../../../base/files/retryingFs.ts';
import { displacedPath, listMemoryFiles } from '../../../base/storedData/memoryFilePaths.ts';
import { readSaveSummary, type SaveSummary, writeSaveSummary } from '../../../base/storedData/saveSummary.ts';
import type { DataConversion } from '../../../cluster/server/control.ts';
import { readAppliedFile, writeAppliedFile } from '../../project/appliedFile.ts';
import { markSeeded } from '../../project/seedMarker.ts';
import {
  type ClusterDataPaths,
  listCandidateDirectories,
  listDataDirectories,
  toSnapshotPath,
} from './dataPaths.ts';
import type { LifecycleNotice } from './lifecycleHost.ts';
import { deleteDirectory, listStoredData, requireUnlocked } from './storedData.ts';

export interface SavedData {
  /** Undefined after a crash, and for the data of version 0.4 and earlier. */
  readonly summary: SaveSummary | undefined;
}

interface ConversionOptions {
  /** Decides which data the cluster continues with if both places have some. The other becomes a snapshot. */
  readonly prefersDisk: boolean;
  readonly signal: AbortSignal;
  notify(notice: LifecycleNotice): void;
}

/** A broker's directory, or a restore that is committed but not yet completed. */
const brokerDataName = /^(node-\d+|\.eddy-restore)$/;

export class SavedDataStore {
  readonly #paths: ClusterDataPaths;
  readonly #convert: (conversion: DataConversion) => Promise<string>;

  /** @param convert copies the data, and returns the cluster's ID */
  constructor(paths: ClusterDataPaths, convert: (conversion: DataConversion) => Promise<string>) {
    this.#paths = paths;
    this.#convert = convert;
  }

  get hasMemoryFile(): boolean {
    return listMemoryFiles(this.#paths.memoryFile).some(existsSync);
  }

  /** Returns undefined if there is no data. Never rejects. */
  async describe(): Promise<SavedData | undefined> {
    const { dataDirectory, memoryFile } = this.#paths;
    const hasDiskData = await this.#hasDiskData();
    if (!this.hasMemoryFile)
      return hasDiskData ? { summary: await readSaveSummary(dataDirectory) } : undefined;
    return { summary: hasDiskData ? undefined : await readSaveSummary(dirname(memoryFile)) };
  }

  /** @throws {Error} if the memory file remains. The cluster must not start until it is gone. */
  async convertMemoryFile(options: ConversionOptions): Promise<void> {
    const { memoryFile, dataDirectory } = this.#paths;
    const hasOtherData = (await this.#hasDiskData()) && !existsSync(copyMarkerPath(memoryFile));
    // Another window has converted the file in the meantime, so the directory has the only current data.
    if (!this.hasMemoryFile) return;
    if (hasOtherData && options.prefersDisk) {
      // After an interrupted save, either of two files can be the valid one.
      for (const file of listMemoryFiles(memoryFile).toReversed().filter(existsSync))
        await this.#addSnapshot('memory', (path) => rename(file, path), options);
    } else {
      const previousDirectory = `${dataDirectory}.previous`;
      if (hasOtherData) await rename(dataDirectory, previousDirectory);
      if (existsSync(previousDirectory)) await this.#moveToSnapshot(previousDirectory, options);
      options.signal.throwIfAborted();
      await this.#copyToDisk();
    }
    const displaced = displacedPath(memoryFile);
    if (existsSync(displaced))
      await this.#addSnapshot('complete', (path) => rename(displaced, path), options);
    await deleteEverywhere(dirname(memoryFile));
  }

  /** @throws {Error} if another process is running the cluster. All windows without a folder share it. */
  async delete(): Promise<void> {
    await requireUnlocked(listStoredData(this.#paths));
    for (const directory of listDataDirectories(this.#paths)) await deleteEverywhere(directory);
  }

  /** A failure leaves the directory in place. It must not prevent the start, which uses other data. */
  async #moveToSnapshot(directory: string, options: ConversionOptions): Promise<void> {
    try {
      await this.#addSnapshot('disk', (file) => this.#convert({ to: 'file', file, directory }), options);
    } catch (error) {
      options.signal.throwIfAborted();
      return options.notify({ kind: 'snapshotFailed', directory, reason: errorMessage(error) });
    }
    await deleteEverywhere(directory);
  }

  async #copyToDisk(): Promise<void> {
    const { memoryFile: file, dataDirectory: directory } = this.#paths;
    await writeFile(copyMarkerPath(file), '');
    // This comes first, because data without its applied file would be seeded again.
    const applied = await readAppliedFile(dirname(file));
    if (applied !== undefined) await writeAppliedFile(directory, applied);
    const clusterId = await this.#convert({ to: 'directory', file, directory });
    // A cluster in memory has run its seed files at its first start.
    await markSeeded(directory, clusterId);
    writeSaveSummary(directory, await readSaveSummary(dirname(file)));
  }

  async #hasDiskData(): Promise<boolean> {
    try {
      return (await readdir(this.#paths.dataDirectory)).some((name) => brokerDataName.test(name));
    } catch (error) {
      // An unreadable directory may have data, so nothing may replace it.
      return errorCode(error) !== 'ENOENT' && errorCode(error) !== 'ENOTDIR';
    }
  }

  /** The limits of snapshots do not apply, because the data only changes its folder. */
  async #addSnapshot(
    prefix: string,
    write: (path: string) => Promise<unknown>,
    { notify }: ConversionOptions,
  ): Promise<void> {
    const { snapshotDirectory } = this.#paths;
    await makeDirectory(snapshotDirectory);
    let number = 1;
    while (existsSync(toSnapshotPath(snapshotDirectory, `${prefix}-${number}`))) number++;
    const name = `${prefix}-${number}`;
    await write(toSnapshotPath(snapshotDirectory, name));
    notify({ kind: 'snapshotAdded', name });
  }
}

/** While this file exists, the data directory contains at most a copy of the memory file. */
function copyMarkerPath(memoryFile: string): string {
  return `${memoryFile}.converting`;
}

/** Deletes the directory in each storage folder of the workspace. */
async function deleteEverywhere(path: string): Promise<void> {
  for (const directory of listCandidateDirectories(path)) await deleteDirectory(directory);
}
