/** The partition logs on the disks of all brokers. It tracks their total size, and finds a log's replicas. */
import type { Log } from '../log/log.ts';

export interface StoredReplica {
  readonly topicId: string;
  readonly log: Log;
}

interface ReplicaSet {
  replicas: readonly StoredReplica[];
  largestBytes: number;
  totalBytes: number;
}

export class StoredLogs {
  /** By directory name. A broker that was down can still have an earlier topic with the same name. */
  readonly #partitions = new Map<string, ReplicaSet>();
  #messageBytes = 0;
  #fileBytes = 0;

  /** The size of all partitions. Only the largest replica of each partition counts. */
  get messageBytes(): number {
    return this.#messageBytes;
  }

  /** The size of all replicas. */
  get fileBytes(): number {
    return this.#fileBytes;
  }

  replicas(directory: string): readonly StoredReplica[] {
    return this.#partitions.get(directory)?.replicas ?? [];
  }

  add(directory: string, replica: StoredReplica): void {
    const partition = this.#partitions.get(directory) ?? { replicas: [], largestBytes: 0, totalBytes: 0 };
    partition.replicas = partition.replicas.concat(replica);
    this.#partitions.set(directory, partition);
    this.updateSize(directory);
  }

  remove(directory: string, replica: StoredReplica): void {
    const partition = this.#partitions.get(directory);
    if (partition === undefined) return;
    partition.replicas = partition.replicas.filter((other) => other !== replica);
    this.updateSize(directory);
    if (partition.replicas.length === 0) this.#partitions.delete(directory);
  }

  updateSize(directory: string): void {
    const partition = this.#partitions.get(directory);
    if (partition === undefined) return;
    let largestBytes = 0;
    let totalBytes = 0;
    for (const { log } of partition.replicas) {
      largestBytes = Math.max(largestBytes, log.sizeBytes);
      totalBytes += log.sizeBytes;
    }
    this.#messageBytes += largestBytes - partition.largestBytes;
    this.#fileBytes += totalBytes - partition.totalBytes;
    partition.largestBytes = largestBytes;
    partition.totalBytes = totalBytes;
  }
}
