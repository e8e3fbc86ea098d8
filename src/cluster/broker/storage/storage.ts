/**
 * An ordered stream of operations on a broker's files. The broker only queues the operations, and the server
 * performs them later. After a crash, all operations up to some point in the stream have been applied, and no
 * later ones. There are no read operations, because files are read only at startup.
 */

export interface Storage {
  /** Appends to a file, creating it if needed. The caller must not modify the bytes afterwards. */
  append(path: string, bytes: Buffer): void;
  /** Truncates a file to `size` bytes. */
  truncate(path: string, size: number): void;
  /** Replaces a file atomically. After a crash, it has either the old or the new contents. */
  replace(path: string, bytes: Buffer): void;
  /** Removes a file or a directory recursively. Does nothing if it does not exist. */
  remove(path: string): void;
  /** Renames a file or directory atomically. */
  rename(from: string, to: string): void;
  /**
   * A write barrier. All earlier operations of every broker are flushed to disk before any later one is
   * performed.
   */
  sync(): void;
}

/** A file as it was read at startup. */
export interface StoredFile {
  readonly bytes: Buffer;
  /** The modification time in milliseconds since the epoch. */
  readonly modified: number;
}

/** Files by path. The separator is `/` on every platform. */
export type StoredFiles = ReadonlyMap<string, StoredFile>;

/**
 * Thrown if the stored data is inconsistent and starting the cluster would destroy it. The message is shown
 * to the user.
 */
export class RecoveryError extends Error {
  override readonly name = 'RecoveryError';
}

/** Thrown if the stored data belongs to a cluster with another number of brokers. */
export class BrokerCountError extends RecoveryError {
  readonly storedCount: number;

  constructor(storedCount: number) {
    super(
      `The stored cluster has a broker count of ${storedCount}. Start it with the same count, or delete the stored data.`,
    );
    this.storedCount = storedCount;
  }
}
