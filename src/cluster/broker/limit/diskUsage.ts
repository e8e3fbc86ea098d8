/** Measures the messages in a cluster's files and the free space, and derives the room on the disk. */
import { sum } from '../../../base/collections/sum.ts';
import type { StoredPartition } from './storedTopics.ts';

export interface DiskLimit {
  /** The limit for the messages in files. Replicas count once. */
  readonly limitBytes: number;
  /** Returns the free space of the volume, or undefined if it is unknown. */
  readFreeBytes(): number | undefined;
}

/** A cluster leaves this much space free, or the size of its own files if that is less. */
export const minFreeDiskBytes = 2 * 2 ** 30;
/** A measurement visits every log, so appends only adjust its result. */
const measureIntervalMs = 1_000;

export class DiskUsage {
  /** The messages in files. Replicas count once. */
  messageBytes = 0;
  /** The files of all replicas. */
  fileBytes = 0;
  /** An unknown free space limits nothing. */
  freeBytes = Number.POSITIVE_INFINITY;
  readonly #limit: DiskLimit;
  readonly #nodeCount: number;
  readonly #listPartitions: () => readonly StoredPartition[];
  /** The files that followers have yet to copy. Nothing can reject these writes. */
  #uncopiedBytes = 0;
  #nextMeasurementMs = Number.NEGATIVE_INFINITY;

  constructor(limit: DiskLimit, nodeCount: number, listPartitions: () => readonly StoredPartition[]) {
    this.#limit = limit;
    this.#nodeCount = nodeCount;
    this.#listPartitions = listPartitions;
  }

  get limitBytes(): number {
    return this.#limit.limitBytes;
  }

  /** The size of the messages that still fit, if every node stores a replica. It can be negative. */
  get roomBytes(): number {
    return Math.min(this.limitBytes - this.messageBytes, this.freeRoomBytes);
  }

  /** The same, if only the free space counts. */
  get freeRoomBytes(): number {
    // Each new byte lowers the free space, and also raises the size of the files.
    const spareBytes = Math.max(this.freeBytes - minFreeDiskBytes, (this.freeBytes - this.fileBytes) / 2);
    return Math.floor((spareBytes - this.#uncopiedBytes) / this.#nodeCount);
  }

  /** Counts an append until the next measurement. */
  add(sizeBytes: number, replicaCount: number): void {
    this.messageBytes += sizeBytes;
    this.fileBytes += sizeBytes * replicaCount;
    this.freeBytes -= sizeBytes * replicaCount;
  }

  measureIfDue(now: number): void {
    if (now >= this.#nextMeasurementMs) this.measure(now);
  }

  measure(now: number): void {
    this.#nextMeasurementMs = now + measureIntervalMs;
    this.freeBytes = this.#limit.readFreeBytes() ?? Number.POSITIVE_INFINITY;
    this.messageBytes = 0;
    this.fileBytes = 0;
    this.#uncopiedBytes = 0;
    for (const { leader, log, replicaLogs } of this.#listPartitions()) {
      const copiedBytes = sum(replicaLogs.map(({ fileBytes }) => fileBytes));
      const replicaCount = leader?.replicas.length ?? replicaLogs.length;
      this.messageBytes += log.fileBytes;
      this.fileBytes += copiedBytes;
      this.#uncopiedBytes += Math.max(0, log.fileBytes * replicaCount - copiedBytes);
    }
  }
}
