/** The partition logs on the disks of all brokers. A repair uses it to find the replicas of a log. */
import type { Log } from '../log/log.ts';

export interface StoredReplica {
  readonly topicId: string;
  readonly log: Log;
}

export class StoredLogs {
  /** By directory name. A broker that was down can still have an earlier topic with the same name. */
  readonly #replicas = new Map<string, readonly StoredReplica[]>();

  replicas(directory: string): readonly StoredReplica[] {
    return this.#replicas.get(directory) ?? [];
  }

  add(directory: string, replica: StoredReplica): void {
    this.#replicas.set(directory, this.replicas(directory).concat(replica));
  }

  remove(directory: string, replica: StoredReplica): void {
    const remaining = this.replicas(directory).filter((other) => other !== replica);
    if (remaining.length === 0) this.#replicas.delete(directory);
    else this.#replicas.set(directory, remaining);
  }
}
