/**
 * Persists a cluster in a data directory. It locks the directory, recovers each broker's disk and writes
 * changes in the background. Every response to a client is held back until all earlier changes are written
 * (output commit).
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { writeFile } from '../../../base/files/retryingFs.ts';
import { readFreeBytes } from '../../../base/storedData/readFreeBytes.ts';
import type { Disk } from '../../broker/disk.ts';
import type { LogMemory } from '../../broker/log/logMemory.ts';
import type { StorageQueue } from '../../broker/storage/storageQueue.ts';
import type { StorageLoss, StorageOptions } from '../control.ts';
import { DirectoryLock } from './directoryLock.ts';
import { DirectoryRecovery, type RecoveredDirectory } from './directoryRecovery.ts';
import { requireDiskSpace } from './diskSpace.ts';
import { FileStorage } from './fileStorage.ts';
import { completeRestore, hasCommittedRestore, readRestoreTime } from './stagedRestore.ts';
import { StorageError } from './storageError.ts';

/** Clients are paused while more than this many bytes are waiting to be written. */
const maxPendingBytes = 64 * 1024 * 1024;

/** Receives the progress and errors of the background writes. */
export interface PersistenceListener {
  /** Paused clients can be resumed. */
  onDrain(): void;
  /** A write failed, so the cluster must stop. */
  onError(error: StorageError): void;
}

export class Persistence {
  readonly clusterId: string;
  readonly restoredAtMs: number | undefined;
  /** Tracks the memory of the logs on all disks. */
  readonly memory: LogMemory;
  readonly #directory: string;
  readonly #lock: DirectoryLock;
  readonly #disks: ReadonlyMap<number, Disk>;
  readonly #queue: StorageQueue;
  readonly #files: FileStorage;
  /**
   * The responses that are waiting for a disk write, in order. Each is sent once the write queue has been
   * written up to its `position`.
   */
  #heldResponses: { readonly position: number; readonly send: () => void }[] = [];
  /** True if a client was paused since the last `onDrain`. */
  #isBackpressured = false;
  #listener: PersistenceListener | undefined;

  /**
   * Locks the directory and recovers its data.
   * @param log receives messages for the user
   * @throws StorageError with a user-facing message if the directory cannot be used
   */
  static async open(
    options: StorageOptions,
    nodeIds: readonly number[],
    log: (message: string, loss?: StorageLoss) => void,
    cacheBytes?: number,
  ): Promise<Persistence> {
    const { directory } = options;
    let lock: DirectoryLock | undefined;
    try {
      const isNew = !existsSync(directory);
      lock = await DirectoryLock.acquire(directory);
      // A folder that already exists may also contain the user's files.
      if (isNew) await writeFile(join(directory, '.gitignore'), '*\n');
      await completeRestore(directory);
      const recovered = await new DirectoryRecovery(options, nodeIds, log, cacheBytes).run();
      requireDiskSpace(directory, recovered.queue.pendingBytes);
      return new Persistence(options, lock, recovered, await readRestoreTime(directory));
    } catch (error) {
      await lock?.release();
      throw StorageError.from(directory, error);
    }
  }

  private constructor(
    { directory, flush }: StorageOptions,
    lock: DirectoryLock,
    opened: RecoveredDirectory,
    restoredAtMs: number | undefined,
  ) {
    this.clusterId = opened.clusterId;
    this.restoredAtMs = restoredAtMs;
    this.memory = opened.cache.memory;
    this.#directory = directory;
    this.#lock = lock;
    this.#disks = opened.disks;
    this.#queue = opened.queue;
    this.#files = new FileStorage(directory, opened.queue, flush, {
      onWritten: (position) => {
        opened.queue.writtenCount = position;
        opened.cache.trim();
        this.#releaseResponses(position);
      },
      onError: (error) => this.#listener?.onError(StorageError.from(directory, error)),
    });
  }

  setListener(listener: PersistenceListener): void {
    this.#listener = listener;
  }

  disk(nodeId: number): Disk {
    const disk = this.#disks.get(nodeId);
    if (disk === undefined) throw new RangeError(`There is no broker ${nodeId}.`);
    return disk;
  }

  /** Returns the free space that remains after the pending writes. */
  readFreeBytes(): number {
    return Math.max(0, readFreeBytes(this.#directory) - this.#queue.unwrittenBytes);
  }

  /** Returns true if too much data is waiting to be written. The caller pauses the client until `onDrain`. */
  shouldPause(): boolean {
    const shouldPause = this.#queue.pendingBytes > maxPendingBytes;
    this.#isBackpressured ||= shouldPause;
    return shouldPause;
  }

  /** Calls `send` once all changes so far are written, which may be immediately. Callbacks run in order. */
  whenWritten(send: () => void): void {
    const { operationCount, writtenCount } = this.#queue;
    if (operationCount === writtenCount) send();
    else this.#heldResponses.push({ position: operationCount, send });
  }

  /**
   * Resolves once all changes so far are written. After a write error it never settles, and the listener is
   * notified instead.
   */
  written(): Promise<void> {
    return new Promise((resolve) => this.whenWritten(resolve));
  }

  /** Starts writing queued changes, unless that is in progress. Call it after every action on the cluster. */
  startWriting(): void {
    this.#files.drain();
  }

  /** Writes the remaining changes, unless a write has failed, and releases the lock. */
  async close(onProgress?: () => void): Promise<void> {
    if (hasCommittedRestore(this.#directory)) this.#files.markSuperseded();
    try {
      await this.#files.close(onProgress);
    } finally {
      await this.#lock.release();
    }
  }

  /** Releases the lock without writing, so that a failed first start leaves no cluster behind. */
  abandon(): Promise<void> {
    return this.#lock.release();
  }

  #releaseResponses(position: number): void {
    const firstPending = this.#heldResponses.findIndex((response) => response.position > position);
    const readyResponses = this.#heldResponses.splice(
      0,
      firstPending === -1 ? this.#heldResponses.length : firstPending,
    );
    for (const { send } of readyResponses) send();
    if (!this.#isBackpressured) return;
    this.#isBackpressured = false;
    this.#listener?.onDrain();
  }
}
