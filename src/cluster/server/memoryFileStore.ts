/**
 * Saves an in-memory cluster to a file when it stops or its window closes, and restores it at the next start.
 */

import { existsSync, statfsSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { errorCode, errorMessage } from '../../base/errors.ts';
import { displacedPath, listMemoryFiles, pinPath, temporaryPath } from '../../base/memoryFilePaths.ts';
import { renameSync, rmSync } from '../../base/retryingFs.ts';
import { retryWhileBusy } from '../../base/retryWhileBusy.ts';
import { type SaveSummary, writeSaveSummary } from '../../base/saveSummary.ts';
import { codecs } from '../../formats/compression/codecs.ts';
import type { Disk } from '../broker/disk.ts';
import { LogMemory } from '../broker/log/logMemory.ts';
import { randomUuid } from '../broker/randomUuid.ts';
import { recoverDisks } from '../broker/storage/diskRecovery.ts';
import { type ExportedDisk, exportDisk } from '../broker/storage/exportDisk.ts';
import { BrokerCountError, RecoveryError, type Storage } from '../broker/storage/storage.ts';
import { readStoredClusterId } from '../broker/storage/storedClusterId.ts';
import { newClusterId } from './clusterId.ts';
import type { StorageLoss } from './control.ts';
import { DirectoryLock } from './directoryLock.ts';
import { type MemoryFileContents, readMemoryFile, writeMemoryFile } from './memoryFile.ts';
import { StorageError } from './storageError.ts';

/**
 * The time allowed for writing messages. VS Code gives extensions 5 seconds to deactivate, and the file's
 * table of contents must still be written after this timeout.
 */
const saveTimeoutMs = 3_000;
/** A save that the user has not requested leaves this much disk space free, or else half of it. */
const reservedDiskBytes = 1024 * 1024 * 1024;

/** The recovered disks from which a cluster starts. */
export interface InitialDisks {
  readonly clusterId: string;
  /** Tracks the memory of the logs on all disks. */
  readonly memory: LogMemory;
  disk(nodeId: number): Disk;
}

/** The data of a cluster that has been closed. */
export interface ClosedCluster {
  readonly clusterId: string;
  readonly nodeIds: readonly number[];
  disk(nodeId: number): Disk;
}

interface CloseOptions {
  readonly summary?: SaveSummary | undefined;
  readonly timeoutMs?: number | undefined;
}

export type LogFunction = (message: string, loss?: StorageLoss) => void;

export class MemoryFileStore {
  /** The disks of the previous cluster, or undefined if there was none. */
  readonly disks: InitialDisks | undefined;
  readonly #file: string;
  readonly #lock: DirectoryLock;
  readonly #log: LogFunction;

  /**
   * Locks the directory and reads the file. The previous extension host may still be writing the file, so
   * this waits for its lock. Returns undefined if the directory cannot be used and has no saved data.
   * @throws StorageError if saved data cannot be restored now, because the next save would replace it
   */
  static async open(
    file: string,
    nodeIds: readonly number[],
    log: LogFunction,
  ): Promise<MemoryFileStore | undefined> {
    const lock = await DirectoryLock.acquire(dirname(file)).catch((error: unknown) => {
      if (hasSavedFile(file)) throw StorageError.from(dirname(file), error);
      log(`the cluster data will be lost when this window closes: ${errorMessage(error)}`);
    });
    if (lock === undefined) return undefined;
    try {
      return new MemoryFileStore(file, lock, await readDisks(file, nodeIds, log), log);
    } catch (error) {
      await lock.release();
      throw StorageError.from(dirname(file), error);
    }
  }

  private constructor(file: string, lock: DirectoryLock, disks: InitialDisks | undefined, log: LogFunction) {
    this.#file = file;
    this.#lock = lock;
    this.disks = disks;
    this.#log = log;
  }

  get isPinned(): boolean {
    return existsSync(pinPath(this.#file));
  }

  /** Deletes the saved data. The lock remains. */
  deleteFile(): void {
    writeSaveSummary(dirname(this.#file), undefined);
    // Delete the older file first, so that an interruption does not leave only outdated data.
    for (const file of [pinPath(this.#file), ...listMemoryFiles(this.#file).toReversed()]) {
      try {
        rmSync(file, { force: true });
      } catch (error) {
        this.#log(`the next start may restore outdated data: ${errorMessage(error)}`);
      }
    }
  }

  /**
   * Saves all messages, however long that takes, and pins the file.
   * @param saveSnapshot writes the running cluster to a file
   * @throws StorageError
   */
  saveAll(saveSnapshot: (path: string) => void, summary: SaveSummary): void {
    try {
      saveSnapshot(this.#file);
      writeSaveSummary(dirname(this.#file), summary);
      writeFileSync(pinPath(this.#file), '');
    } catch (error) {
      throw StorageError.from(dirname(this.#file), (error as Error).cause ?? error);
    }
  }

  /**
   * Saves as much of the cluster as time and space allow, and releases the lock. Errors are logged.
   * @param cluster If undefined, nothing is saved.
   */
  async close(cluster?: ClosedCluster, options: CloseOptions = {}): Promise<void> {
    try {
      if (cluster !== undefined) this.#save(cluster, options);
      await this.#lock.release();
    } catch (error) {
      // Leave the lock file in place. At the next start, the leftover lock shows that the previous cluster
      // was not saved.
      this.#log(`the cluster was not saved: ${errorMessage(error)}`);
    }
  }

  #save(cluster: ClosedCluster, { summary, timeoutMs = saveTimeoutMs }: CloseOptions): void {
    const deadline = performance.now() + timeoutMs;
    const { bavail, bsize } = statfsSync(dirname(this.#file));
    const freeBytes = bavail * bsize;
    const bytes = Math.max(freeBytes - reservedDiskBytes, freeBytes / 2);
    const isComplete = writeMemoryFile(temporaryPath(this.#file), exportCluster(cluster), {
      deadline,
      bytes,
      // Otherwise a power failure could destroy both this save and the one that it replaces.
      flushes: this.isPinned,
    });
    const counts = isComplete ? summary?.counts : undefined;
    writeSaveSummary(dirname(this.#file), summary && { ...summary, counts });
    try {
      commitTemporaryFile(this.#file, isComplete);
    } catch {
      // The file is complete, and the next start also finds it under its temporary name.
    }
  }
}

/** @param brokerEpochs the epochs of the brokers that are still running, by node ID */
export function exportCluster(
  cluster: ClosedCluster,
  brokerEpochs?: ReadonlyMap<number, number>,
): ReadonlyMap<number, ExportedDisk> {
  const { clusterId, nodeIds } = cluster;
  const exportNode = (nodeId: number): ExportedDisk => {
    const properties = { clusterId, nodeId, directoryId: randomUuid(Math.random) };
    return exportDisk(cluster.disk(nodeId), properties, nodeIds, brokerEpochs?.get(nodeId));
  };
  return new Map(nodeIds.map((nodeId) => [nodeId, exportNode(nodeId)]));
}

/**
 * Reads the newest readable save. The caller holds the lock.
 * @throws RecoveryError if there is none
 */
export async function readSavedFile(file: string, log: LogFunction): Promise<MemoryFileContents> {
  const read = async (path: string): Promise<MemoryFileContents | undefined> =>
    existsSync(path) ? await retryWhileBusy(() => readMemoryFile(path)) : undefined;
  const uncommitted = await read(temporaryPath(file));
  if (uncommitted !== undefined) {
    // The next save overwrites the temporary file, so pinned data cannot stay there.
    if (existsSync(pinPath(file))) commitTemporaryFile(file, uncommitted.missing.size === 0);
    return uncommitted;
  }
  const contents = await read(file);
  if (contents === undefined) throw new RecoveryError('The saved file is incomplete or damaged.');
  if (existsSync(temporaryPath(file))) {
    log('the last save was interrupted, so the cluster has the data of the save before it', 'lost');
    rmSync(temporaryPath(file), { force: true });
  }
  return contents;
}

/** A save that lacks messages does not destroy a pinned one, which may contain these messages. */
function commitTemporaryFile(file: string, isComplete: boolean): void {
  if (!isComplete && existsSync(pinPath(file))) {
    if (existsSync(file)) renameSync(file, displacedPath(file));
    rmSync(pinPath(file));
  }
  renameSync(temporaryPath(file), file);
}

function hasSavedFile(file: string): boolean {
  return listMemoryFiles(file).some((path) => existsSync(path));
}

/** Returns undefined if the file is missing, or if it is damaged and the user has not saved it. */
async function readDisks(
  file: string,
  nodeIds: readonly number[],
  log: LogFunction,
): Promise<InitialDisks | undefined> {
  if (!hasSavedFile(file)) return undefined;
  try {
    const contents = await readSavedFile(file, log);
    if (contents.nodes.size !== nodeIds.length) throw new BrokerCountError(contents.nodes.size);
    return recoverMemoryFile(contents, nodeIds, log);
  } catch (error) {
    const isUsableLater = error instanceof BrokerCountError || errorCode(error) !== undefined;
    if (isUsableLater) throw error;
    if (existsSync(pinPath(file)))
      throw new RecoveryError(`${errorMessage(error)} To start without this data, run Delete Stored Data.`);
    log(`the previous cluster cannot be restored: ${errorMessage(error)}`, 'lost');
    return undefined;
  }
}

/** @throws RecoveryError if the files do not belong to these nodes */
export function recoverMemoryFile(
  fileContents: MemoryFileContents,
  nodeIds: readonly number[],
  log: LogFunction,
): InitialDisks {
  const memory = new LogMemory();
  const clusterIds = Array.from(fileContents.nodes, ([nodeId, files]) =>
    readStoredClusterId(nodeId, nodeIds, files),
  );
  const clusterId = clusterIds.find((id) => id !== undefined) ?? newClusterId(Math.random);
  const recoveryOptions = nodeIds.map((nodeId) => ({
    nodeId,
    clusterId,
    directoryId: randomUuid(Math.random),
    voters: nodeIds,
    path: undefined,
    files: fileContents.nodes.get(nodeId) ?? new Map(),
    storage: discardingStorage,
    options: { compression: codecs, memory, random: Math.random },
    report: (message: string, loss?: StorageLoss) => log(`broker ${nodeId}: ${message}`, loss),
  }));
  const disks = recoverDisks(recoveryOptions);
  for (const [topic, messageCount] of fileContents.missing)
    log(
      `${topic}: the oldest ${messageCount === 1 ? 'message was' : `${messageCount} messages were`} not saved because of the time or size limit`,
      'lost',
    );
  const disk = (nodeId: number): Disk => {
    const recovered = disks.get(nodeId);
    if (recovered === undefined) throw new RangeError(`There is no broker ${nodeId}.`);
    return recovered;
  };
  return { clusterId, memory, disk };
}

/**
 * A storage that ignores all writes. Recovery writes to this storage when it repairs a log. Those repairs do
 * not need to be saved, because the logs then exist only in memory.
 */
const discardingStorage: Storage = {
  append: () => {},
  truncate: () => {},
  replace: () => {},
  remove: () => {},
  rename: () => {},
  sync: () => {},
};
