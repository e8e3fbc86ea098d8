/**
 * An ordered stream of operations on a broker's files. The broker only queues the operations, and the server
 * performs them later. After a crash, all operations up to some point in the stream have been applied, and no
 * later ones. Reads are not part of the stream.
 */

export interface Storage {
  /** Appends to a file, creating it if needed. The bytes must stay unchanged until they are written. */
  append(path: string, bytes: Buffer): void;
  /** Truncates a file to `size` bytes. */
  truncate(path: string, size: number): void;
  /** Replaces a file atomically. After a crash, it has either the old or the new contents. */
  replace(path: string, bytes: Buffer): void;
  /** Removes a file or a directory recursively. Does nothing if it does not exist. */
  remove(path: string): void;
  /** Renames a file or directory atomically. */
  rename(from: string, to: string): void;
  /** Makes the next barrier flush the log that the file belongs to, even if no record has changed. */
  requireFlush(path: string): void;
  /**
   * A write barrier. All earlier operations of every broker are flushed to disk before any later one is
   * performed. It skips the files that recovery rebuilds, and the logs that have never had a record.
   */
  sync(scope?: SyncScope): void;
}

/** `names` limits a barrier to the list of files in the broker's own directory. The default is `all`. */
export type SyncScope = 'all' | 'names';

/**
 * Reads a range of a broker's file. The result is shorter at the end of the file. The broker reads only bytes
 * that no queued operation changes.
 * @param target receives the bytes; defaults to a new buffer
 * @throws if the file is missing or unreadable
 */
export type ReadFile = (path: string, position: number, length: number, target?: Buffer) => Buffer;

/**
 * Logs one line about a repair.
 * @param loss set if the user must be notified, because messages were lost or a directory was moved aside
 */
export type ReportRepair = (message: string, loss?: 'lost' | 'movedAside') => void;

/** A file that exists at startup. */
export interface StoredFile {
  /** The whole contents. If `onDisk` is set, each access can read the file again. */
  readonly bytes: Buffer;
  /** Set if the contents are not held in memory. */
  readonly onDisk?: { readonly sizeBytes: number; read(position: number, length: number): Buffer };
  /** The modification time in milliseconds since the epoch. */
  readonly modified: number;
}

/** Files by path. The separator is `/` on every platform. */
export type StoredFiles = ReadonlyMap<string, StoredFile>;

export function fileSize(file: StoredFile): number {
  return file.onDisk?.sizeBytes ?? file.bytes.length;
}

/** Returns fewer than `length` bytes at the end of the file. */
export function readRange(file: StoredFile, position: number, length: number): Buffer {
  return file.onDisk?.read(position, length) ?? file.bytes.subarray(position, position + length);
}

/** Yields the contents in parts, so that a large file is never in memory as a whole. */
export function* fileParts(file: StoredFile): Generator<Buffer, void, undefined> {
  const maxPartBytes = 1024 * 1024;
  const sizeBytes = fileSize(file);
  for (let position = 0; position < sizeBytes; position += maxPartBytes)
    yield readRange(file, position, Math.min(maxPartBytes, sizeBytes - position));
}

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
