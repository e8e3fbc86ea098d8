/**
 * The cluster's life on disk: takes a data directory, gives each node the disk it had, writes in the
 * background what the nodes do, and holds every answer to a client back until everything it may tell of is
 * written (output commit).
 */
import { resolve } from 'node:path';
import type { Disk } from '../broker/disk.ts';
import { LogMemory } from '../broker/log/logMemory.ts';
import { randomUuid } from '../broker/randomUuid.ts';
import { recoverDisks } from '../broker/storage/diskRecovery.ts';
import { RecoveryError } from '../broker/storage/storage.ts';
import { StorageQueue } from '../broker/storage/storageQueue.ts';
import { readStoredClusterId } from '../broker/storage/storedClusterId.ts';
import { codecs } from '../compression/codecs.ts';
import { newClusterId } from './clusterId.ts';
import type { StorageLoss, StorageOptions } from './control.ts';
import { nodeDirectoryName, readNodeFiles } from './dataDirectory.ts';
import { DirectoryLock } from './directoryLock.ts';
import { requireDiskSpace } from './diskSpace.ts';
import { FileStorage } from './fileStorage.ts';
import { StorageError } from './storageError.ts';

/** While more than this waits to be written, clients are not read from. */
const maxPendingBytes = 64 * 1024 * 1024;

/** Who is told how the writing goes. */
export interface PersistenceListener {
  /** Clients that had to wait may be read from again. */
  onDrain(): void;
  /** Nothing more can be written: the cluster must not go on. */
  onError(error: StorageError): void;
}

export class Persistence {
  readonly clusterId: string;
  /** Counts what the logs of all disks hold. */
  readonly memory: LogMemory;
  readonly #lock: DirectoryLock;
  readonly #disks: ReadonlyMap<number, Disk>;
  readonly #queue: StorageQueue;
  readonly #files: FileStorage;
  /** Answers in the order they were given, each with the position that must be written first. */
  #heldResponses: { readonly position: number; readonly send: () => void }[] = [];
  #writtenPosition = 0;
  /** Whether somebody was told that they should wait. */
  #isBackpressured = false;
  #listener: PersistenceListener | undefined;

  /**
   * Takes the directory and reads what the last process left in it.
   * @param log takes lines for a person
   * @throws StorageError when it cannot be used, by the message a person knows why
   */
  static async open(
    { directory, flush, restoresStrays = false }: StorageOptions,
    nodeIds: readonly number[],
    log: (message: string, loss?: StorageLoss) => void,
  ): Promise<Persistence> {
    let lock: DirectoryLock | undefined;
    try {
      lock = await DirectoryLock.acquire(directory);
      const files = await readNodeFiles(directory, nodeIds);
      const queue = new StorageQueue();
      const memory = new LogMemory();
      const storedIds = [...files].map(([nodeId, stored]) => readStoredClusterId(nodeId, nodeIds, stored));
      const clusterIds = new Set(storedIds.filter((id) => id !== undefined));
      if (clusterIds.size > 1) throw new RecoveryError('The stored brokers belong to different clusters.');
      const [clusterId = newClusterId(Math.random)] = clusterIds;
      const recoveries = Array.from(files, ([nodeId, stored]) => ({
        nodeId,
        clusterId,
        directoryId: randomUuid(Math.random),
        voters: nodeIds,
        path: resolve(directory, nodeDirectoryName(nodeId)),
        files: stored,
        storage: queue.forDirectory(nodeDirectoryName(nodeId)),
        options: { compression: codecs, memory, random: Math.random },
        restoresStrays,
        report: (message: string, loss?: StorageLoss) => log(`broker ${nodeId}: ${message}`, loss),
      }));
      const disks = recoverDisks(recoveries);
      await requireDiskSpace(directory, queue.pendingBytes);
      return new Persistence({ directory, flush }, { clusterId, memory, lock, disks, queue });
    } catch (error) {
      await lock?.release();
      if (error instanceof RecoveryError) throw StorageError.withReason(directory, 'EINVAL', error.message);
      throw StorageError.from(directory, error);
    }
  }

  private constructor(
    { directory, flush }: StorageOptions,
    opened: Pick<Persistence, 'clusterId' | 'memory'> & {
      readonly lock: DirectoryLock;
      readonly disks: ReadonlyMap<number, Disk>;
      readonly queue: StorageQueue;
    },
  ) {
    this.clusterId = opened.clusterId;
    this.memory = opened.memory;
    this.#lock = opened.lock;
    this.#disks = opened.disks;
    this.#queue = opened.queue;
    this.#files = new FileStorage(directory, opened.queue, flush, {
      onWritten: (position) => this.#releaseResponses(position),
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

  /**
   * Whether so much waits to be written that a client has to wait, too, until `onDrain` says to look again.
   */
  shouldPause(): boolean {
    const shouldPause = this.#queue.pendingBytes > maxPendingBytes;
    this.#isBackpressured ||= shouldPause;
    return shouldPause;
  }

  /**
   * Calls back, at once or later and in the order of the calls, when everything that has been done so far is
   * written.
   */
  whenWritten(send: () => void): void {
    const { position } = this.#queue;
    if (position === this.#writtenPosition) send();
    else this.#heldResponses.push({ position, send });
  }

  /**
   * Resolves when everything that has been done so far is written; never when it cannot be: the follower
   * hears of that.
   */
  written(): Promise<void> {
    return new Promise((resolve) => this.whenWritten(resolve));
  }

  /** To be called when the cluster has done something: writing begins, unless it is under way. */
  startWriting(): void {
    this.#files.drain();
  }

  /** Writes everything, lets go of the directory. After a failure it only lets go. */
  async close(): Promise<void> {
    try {
      await this.#files.close();
    } finally {
      await this.#lock.release();
    }
  }

  #releaseResponses(position: number): void {
    this.#writtenPosition = position;
    const firstPending = this.#heldResponses.findIndex((response) => response.position > position);
    const ready = this.#heldResponses.splice(
      0,
      firstPending === -1 ? this.#heldResponses.length : firstPending,
    );
    for (const { send } of ready) send();
    if (!this.#isBackpressured) return;
    this.#isBackpressured = false;
    this.#listener?.onDrain();
  }
}
