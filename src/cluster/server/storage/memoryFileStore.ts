/**
 * Saves an in-memory cluster to a file, and restores it at the next start.
 * The file remains while the cluster runs, so that a crash loses only the later changes.
 */

import { existsSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import type { TaskQueue } from '../../../base/async/taskQueue.ts';
import { errorCode, errorMessage } from '../../../base/errors.ts';
import { renameSync, rmSync } from '../../../base/files/retryingFs.ts';
import { retryWhileBusy } from '../../../base/files/retryWhileBusy.ts';
import {
  displacedPath,
  listMemoryFiles,
  pinPath,
  temporaryPath,
} from '../../../base/storedData/memoryFilePaths.ts';
import { readFreeBytes } from '../../../base/storedData/readFreeBytes.ts';
import { type SaveSummary, writeSaveSummary } from '../../../base/storedData/saveSummary.ts';
import { codecs } from '../../../formats/compression/codecs.ts';
import type { Disk } from '../../broker/disk.ts';
import { LogMemory } from '../../broker/log/logMemory.ts';
import { randomUuid } from '../../broker/randomUuid.ts';
import { recoverDisks } from '../../broker/storage/diskRecovery.ts';
import { type ExportedDisk, exportDisk } from '../../broker/storage/exportDisk.ts';
import { BrokerCountError, RecoveryError, type Storage } from '../../broker/storage/storage.ts';
import { readStoredClusterId } from '../../broker/storage/storedClusterId.ts';
import { newClusterId } from '../clusterId.ts';
import type { StorageLoss } from '../control.ts';
import { BackgroundSave, removeBackgroundFile } from './backgroundSave.ts';
import { DirectoryLock } from './directoryLock.ts';
import {
  encodeMemoryFile,
  flushFile,
  hasAllMessages,
  type MemoryFileContents,
  readMemoryFile,
  type WriteBudget,
  writeMemoryFile,
} from './memoryFile.ts';
import { StorageError } from './storageError.ts';

/**
 * The time allowed for writing messages while the window closes. VS Code gives extensions 5 seconds to
 * deactivate, and the table of contents must still be written after this timeout.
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

export type ExportedCluster = ReadonlyMap<number, ExportedDisk>;

export type LogFunction = (message: string, loss?: StorageLoss) => void;

export class MemoryFileStore {
  /** The disks of the previous cluster, or undefined if there was none. */
  readonly disks: InitialDisks | undefined;
  readonly #file: string;
  readonly #lock: DirectoryLock;
  readonly #log: LogFunction;
  #backgroundSave: BackgroundSave | undefined;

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
    await removeBackgroundFile(file);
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

  get hasSave(): boolean {
    return hasSavedFile(this.#file);
  }

  /** Deletes the saved data. The lock remains. */
  deleteFile(): void {
    this.cancelBackgroundSave();
    removeFiles([displacedPath(this.#file)], this.#log);
    deleteSave(this.#file, this.#log);
  }

  /**
   * Saves all messages of a cluster that the user stops. There is no time limit until the window closes.
   * @throws StorageError
   */
  saveAll(nodes: ExportedCluster, summary: SaveSummary, isClosing: () => boolean): void {
    let deadline: number | undefined;
    const isOutOfTime = (): boolean => {
      if (!isClosing()) return false;
      deadline ??= performance.now() + saveTimeoutMs;
      return performance.now() >= deadline;
    };
    try {
      const isComplete = this.#write(nodes, { isOutOfTime, bytes: Number.POSITIVE_INFINITY });
      writeFileSync(pinPath(this.#file), '');
      this.#commit(summary, isComplete);
    } catch (error) {
      throw StorageError.from(dirname(this.#file), error);
    }
  }

  /**
   * Replaces the save of a running cluster. A closing window cancels this, because its own save follows.
   * @throws {Error} if not all messages can be saved; the previous save then remains
   */
  replace(nodes: ExportedCluster, summary: SaveSummary, isClosing: () => boolean): void {
    if (this.#write(nodes, { isOutOfTime: isClosing, bytes: this.#measureUsableBytes() })) {
      this.#commit(summary, true);
      return;
    }
    rmSync(temporaryPath(this.#file));
    if (!isClosing()) throw new Error('The disk is almost full.');
  }

  /**
   * Saves a running cluster while its brokers continue, and does not pin the save. Returns false if it is
   * cancelled. Every other save or deletion cancels it.
   * @param queue the queue in which the caller runs the other methods
   * @throws {Error} if the save fails; the previous save then remains
   */
  async saveInBackground(nodes: ExportedCluster, summary: SaveSummary, queue: TaskQueue): Promise<boolean> {
    const parts = encodeMemoryFile(nodes);
    const sizeBytes = parts.reduce((sum, part) => sum + part.length, 0);
    if (sizeBytes > this.#measureUsableBytes()) throw new Error('The disk is almost full.');
    this.#backgroundSave = new BackgroundSave(this.#file, parts, this.#backgroundSave);
    return await this.#backgroundSave.commit(summary, queue);
  }

  cancelBackgroundSave(): void {
    void this.#backgroundSave?.discard();
  }

  /**
   * Saves as much of the cluster as time and space allow, and releases the lock. Errors are logged.
   * @param cluster If undefined, nothing is saved.
   */
  async close(cluster?: ClosedCluster, options: CloseOptions = {}): Promise<void> {
    const discarded = this.#backgroundSave?.discard();
    try {
      if (cluster !== undefined) this.#save(cluster, options);
      // The next holder of the lock uses the same file names.
      await discarded;
      await this.#lock.release();
    } catch (error) {
      // Leave the lock file in place. At the next start, the leftover lock shows that the previous cluster
      // was not saved.
      this.#log(`the cluster was not saved: ${errorMessage(error)}`);
    }
  }

  #save(cluster: ClosedCluster, { summary, timeoutMs = saveTimeoutMs }: CloseOptions): void {
    const deadline = performance.now() + timeoutMs;
    const budget = { isOutOfTime: () => performance.now() >= deadline, bytes: this.#measureUsableBytes() };
    this.#commit(summary, this.#write(exportCluster(cluster), budget));
  }

  #measureUsableBytes(): number {
    const freeBytes = readFreeBytes(dirname(this.#file));
    return Math.max(freeBytes - reservedDiskBytes, freeBytes / 2);
  }

  /** Writes the temporary file, and returns true if it has all messages. Batches have their own checksums. */
  #write(nodes: ExportedCluster, budget: WriteBudget): boolean {
    this.cancelBackgroundSave();
    // The previous save still has the temporary name if its rename has failed.
    if (hasAllMessages(temporaryPath(this.#file))) commitTemporaryFile(this.#file);
    return writeMemoryFile(temporaryPath(this.#file), nodes, budget);
  }

  /** The slow flush comes last. If the process ends during it, the next start finds the temporary file. */
  #commit(summary: SaveSummary | undefined, isComplete: boolean): void {
    const counts = isComplete ? summary?.counts : undefined;
    writeSaveSummary(dirname(this.#file), summary && { ...summary, counts });
    commitTemporaryFile(this.#file);
  }
}

/** @param brokerEpochs the epochs of the brokers that are still running, by node ID */
export function exportCluster(
  cluster: ClosedCluster,
  brokerEpochs?: ReadonlyMap<number, number>,
): ExportedCluster {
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
    // The next save overwrites the temporary file, so the data cannot stay there.
    commitTemporaryFile(file);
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

/**
 * Gives the new save its final name. A save that lacks messages does not destroy a complete one.
 * @throws {Error} if the disk cannot store the file
 */
function commitTemporaryFile(file: string): void {
  const newFile = temporaryPath(file);
  // Otherwise a power failure could destroy both this save and the one that it replaces.
  flushFile(newFile);
  try {
    if (!hasAllMessages(newFile) && hasAllMessages(file)) renameSync(file, displacedPath(file));
    renameSync(newFile, file);
  } catch {
    // The next start also finds the file under its temporary name.
  }
}

function deleteSave(file: string, log: LogFunction): void {
  writeSaveSummary(dirname(file), undefined);
  // Delete the older file first, so that an interruption does not leave only outdated data.
  removeFiles([pinPath(file), ...listMemoryFiles(file).toReversed()], log);
}

function removeFiles(paths: readonly string[], log: LogFunction): void {
  for (const path of paths) {
    try {
      rmSync(path, { force: true });
    } catch (error) {
      log(`the next start may restore outdated data: ${errorMessage(error)}`);
    }
  }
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
    deleteSave(file, log);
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
