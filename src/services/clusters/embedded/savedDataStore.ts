/**
 * The saved data of a workspace's stopped cluster. It is in one of two places: a memory file or a data
 * directory. A move deletes its source last, so an interruption leaves the data in one place or in both.
 */
import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { errorCode } from '../../../base/errors.ts';
import { makeDirectory } from '../../../base/files/makeDirectory.ts';
import { readdir, rename, rm, writeFile } from '../../../base/files/retryingFs.ts';
import { displacedPath, listMemoryFiles, pinPath } from '../../../base/storedData/memoryFilePaths.ts';
import { readSaveSummary, type SaveSummary, writeSaveSummary } from '../../../base/storedData/saveSummary.ts';
import type { DataConversion, ServerOptions } from '../../../cluster/server/control.ts';
import { readAppliedFile, writeAppliedFile } from '../../project/appliedFile.ts';
import { markSeeded } from '../../project/seedMarker.ts';
import { type ClusterDataPaths, listCandidateDirectories, toSnapshotPath } from './dataPaths.ts';

export type DataPlace = 'memory' | 'disk';

export interface SavedData {
  readonly place: DataPlace;
  /** Undefined after a crash, and for the data of version 0.4 and earlier. */
  readonly summary: SaveSummary | undefined;
}

export const dataPlaces: readonly DataPlace[] = ['memory', 'disk'];

/** A broker's directory, or a restore that is committed but not yet completed. */
const brokerDataName = /^(node-\d+|\.eddy-restore)$/;
const recursively = { recursive: true, force: true };

export function getDataPlace({ storage }: ServerOptions): DataPlace {
  return storage === undefined ? 'memory' : 'disk';
}

export function getPlaceDirectory(paths: ClusterDataPaths, place: DataPlace): string {
  return place === 'disk' ? paths.dataDirectory : dirname(paths.memoryFile);
}

export class SavedDataStore {
  readonly #paths: ClusterDataPaths;
  readonly #convert: (conversion: DataConversion) => Promise<string>;

  /** @param convert copies the data, and returns the cluster's ID */
  constructor(paths: ClusterDataPaths, convert: (conversion: DataConversion) => Promise<string>) {
    this.#paths = paths;
    this.#convert = convert;
  }

  /** Never rejects. */
  async list(): Promise<readonly SavedData[]> {
    const found: SavedData[] = [];
    for (const place of dataPlaces) {
      if (!(await this.#hasData(place))) continue;
      const summary = await readSaveSummary(getPlaceDirectory(this.#paths, place));
      found.push({ place, summary });
    }
    return found;
  }

  /** Marks the memory file as saved by the user, if there is one. */
  async pin(): Promise<void> {
    if (await this.#hasData('memory')) await writeFile(pinPath(this.#paths.memoryFile), '');
  }

  /**
   * Copies the data to a place that has none.
   * @param limitBytes the limit of the cluster in that place
   * @throws {Error} if the data was not copied
   */
  async copy(from: DataPlace, to: DataPlace, limitBytes: number): Promise<void> {
    const { memoryFile: file, dataDirectory: directory } = this.#paths;
    const source = getPlaceDirectory(this.#paths, from);
    const target = getPlaceDirectory(this.#paths, to);
    const clusterId = await this.#convert({
      to: to === 'disk' ? 'directory' : 'file',
      file,
      directory,
      limitBytes,
    });
    // A cluster in memory has run its seed files at its first start.
    if (to === 'disk') await markSeeded(directory, clusterId);
    else await this.pin();
    const applied = await readAppliedFile(source);
    if (applied !== undefined) await writeAppliedFile(target, applied);
    writeSaveSummary(target, await readSaveSummary(source));
  }

  /** Turns the data of a place into snapshots, and returns their names. */
  async moveToSnapshots(place: DataPlace): Promise<readonly string[]> {
    const { memoryFile, dataDirectory: directory } = this.#paths;
    const names: string[] = [];
    if (place === 'disk') {
      names.push(await this.#addSnapshot(place, (file) => this.#convert({ to: 'file', file, directory })));
    } else {
      // After an interrupted save, either of two files can be the valid one.
      for (const file of listMemoryFiles(memoryFile).toReversed().filter(existsSync))
        names.push(await this.#addSnapshot(place, (path) => rename(file, path)));
    }
    await this.delete(place);
    return names;
  }

  /** Turns a complete save that a partial one has displaced into a snapshot, and returns its name. */
  async rescueDisplacedSave(): Promise<string | undefined> {
    const file = displacedPath(this.#paths.memoryFile);
    if (!existsSync(file)) return undefined;
    return await this.#addSnapshot('complete', (path) => rename(file, path));
  }

  /** Renames the directory first, so that an interruption leaves no partial cluster. */
  async delete(place: DataPlace): Promise<void> {
    for (const directory of listCandidateDirectories(getPlaceDirectory(this.#paths, place))) {
      const deleted = `${directory}.deleted`;
      await rm(deleted, recursively);
      if (existsSync(directory)) await rename(directory, deleted);
      await rm(deleted, recursively);
    }
  }

  async #hasData(place: DataPlace): Promise<boolean> {
    if (place === 'memory') return listMemoryFiles(this.#paths.memoryFile).some(existsSync);
    try {
      return (await readdir(this.#paths.dataDirectory)).some((name) => brokerDataName.test(name));
    } catch (error) {
      // An unreadable directory may have data, so nothing may replace it.
      return errorCode(error) !== 'ENOENT' && errorCode(error) !== 'ENOTDIR';
    }
  }

  /** The limits of snapshots do not apply, because the data only changes its folder. */
  async #addSnapshot(prefix: string, write: (path: string) => Promise<unknown>): Promise<string> {
    const { snapshotDirectory } = this.#paths;
    await makeDirectory(snapshotDirectory);
    let number = 1;
    while (existsSync(toSnapshotPath(snapshotDirectory, `${prefix}-${number}`))) number++;
    const name = `${prefix}-${number}`;
    await write(toSnapshotPath(snapshotDirectory, name));
    return name;
  }
}
