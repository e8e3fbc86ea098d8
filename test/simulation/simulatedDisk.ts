/**
 * Simulates one node's disk with a page cache. A write is immediately visible to the next process, but
 * survives a power cut only after the disk has synced it.
 *
 * The guarantees match Kafka's. Writes to the metadata log's directory, including the vote, are synced
 * immediately, because a voter may acknowledge only durable state (KafkaRaftClient flushes first). Eddy
 * guarantees this with `flush=always`. With `flush=os`, it holds as long as the operating system keeps
 * running. Records are synced in the background, because replication protects them.
 */
import { metadataDirectory } from '../../src/cluster/broker/storage/nodeDirectory.ts';
import { cleanShutdownName, metaPropertiesName } from '../../src/cluster/broker/storage/nodeFiles.ts';
import type { ReadFile, Storage, StoredFile, StoredFiles } from '../../src/cluster/broker/storage/storage.ts';
import { check } from './checkers/safetyViolation.ts';

export interface SimulatedDiskOptions {
  /** Returns the time in milliseconds since the epoch. */
  now(): number;
  random(): number;
  /** The time between two syncs. If omitted, each interval is random. */
  readonly syncIntervalMs?: number;
}

interface Operation {
  /**
   * The top-level directory or file. Operations with the same key reach the disk in order, but a power cut
   * affects each key independently.
   */
  readonly orderingKey: string;
  readonly at: number;
  /** The size of an append, which a power cut can tear. It is 0 for atomic operations. */
  readonly size: number;
  readonly apply: ApplyOperation;
}

/** @param tear Returns the bytes that survive from a torn append. */
type ApplyOperation = (files: Files, at: number, tear?: (bytes: Buffer) => Buffer) => void;

/** Files by path. Contents are stored in parts, because files grow by many small appends. */
type Files = Map<string, { readonly parts: readonly Buffer[]; readonly modified: number }>;

/** The maximum time between two syncs. */
const fastSyncMs = 300;
const slowSyncMs = 6_000;

export class SimulatedDisk {
  readonly #options: SimulatedDiskOptions;
  /** The files that survive a power cut. */
  #synced: Files = new Map();
  /** The operations since the last sync, in order. */
  #unsynced: Operation[] = [];
  #nextSync: number;
  #slowUntil = 0;
  #generation = 0;

  constructor(options: SimulatedDiskOptions) {
    this.#options = options;
    this.#nextSync = options.now();
  }

  /** Makes syncs infrequent until the given time. */
  slow(until: number): void {
    this.#slowUntil = until;
  }

  /**
   * Opens the disk for a new process. Returns the existing files and the storage to write to.
   * @param queueWrite decides when a write becomes visible to `read`
   */
  open(queueWrite?: (write: () => void) => void): {
    readonly files: StoredFiles;
    readonly storage: Storage;
    readonly read: ReadFile;
  } {
    this.#generation += 1;
    const files = new Map(this.#synced);
    for (const operation of this.#unsynced) operation.apply(files, operation.at);
    return {
      files: new Map([...files].map(([path, { parts, modified }]) => [path, toStoredFile(parts, modified)])),
      storage: this.#storage(this.#generation, (apply) => queueWrite?.(() => apply(files, 0))),
      // The checkers also read the logs of a node that is down, so later damage does not change these files.
      read: (path, position, length) =>
        toStoredFile([Buffer.concat(getParts(files, path)).subarray(position, position + length)], 0).bytes,
    };
  }

  /**
   * Discards the unsynced operations, except a random prefix for each ordering key. The first lost append may
   * be torn. Returns the number of lost operations.
   */
  cutPower(): number {
    this.#runDueSyncs();
    // Invalidate the old storage, so that later writes to it are ignored.
    this.#generation += 1;
    const operationsByKey = new Map<string, Operation[]>();
    for (const operation of this.#unsynced) {
      const before = operationsByKey.get(operation.orderingKey);
      if (before === undefined) operationsByKey.set(operation.orderingKey, [operation]);
      else before.push(operation);
    }
    let lost = 0;
    for (const operations of operationsByKey.values()) {
      const survivingCount = this.#randomInt(operations.length + 1);
      lost += operations.length - survivingCount;
      for (const operation of operations.slice(0, survivingCount))
        operation.apply(this.#synced, operation.at);
      const torn = operations[survivingCount];
      if (torn !== undefined && torn.size > 0)
        torn.apply(this.#synced, torn.at, (bytes) => this.#tear(bytes));
    }
    this.#unsynced = [];
    return lost;
  }

  /** Damages the files while no process uses them. All earlier writes are synced first. */
  damage(applyDamage: (files: Map<string, Buffer>) => void): void {
    this.#generation += 1;
    this.#syncAll();
    const files = new Map([...this.#synced].map(([path, { parts }]) => [path, Buffer.concat(parts)]));
    const intactFiles = new Map(files);
    applyDamage(files);
    const now = this.#options.now();
    this.#synced = new Map();
    for (const [path, bytes] of files) {
      // A changed segment is newer than its summary.
      const isChangedSegment = path.endsWith('.log') && bytes !== intactFiles.get(path);
      this.#synced.set(path, { parts: [bytes], modified: isChangedSegment ? now + 1 : now });
    }
  }

  #storage(generation: number, onWrite: (apply: ApplyOperation) => void): Storage {
    const add = (path: string, apply: ApplyOperation, size = 0): void => {
      onWrite(apply);
      if (generation === this.#generation) this.#add(path, apply, size);
    };
    return {
      append: (path, view) => {
        // The log reuses the buffer after the write, but not before.
        const bytes = Buffer.from(view);
        onWrite(() => check(view.equals(bytes), `an append to ${path} changed before it was written`));
        const append: ApplyOperation = (files, modified, tear) => {
          const parts = [...getParts(files, path), tear?.(bytes) ?? bytes];
          files.set(path, { parts, modified });
        };
        add(path, append, bytes.length);
      },
      truncate: (path, size) =>
        add(path, (files, modified) => {
          const parts = [Buffer.concat(getParts(files, path)).subarray(0, size)];
          files.set(path, { parts, modified });
        }),
      replace: (path, bytes) => add(path, (files, modified) => files.set(path, { parts: [bytes], modified })),
      remove: (path) =>
        add(path, (files) => {
          if (files.delete(path)) return;
          for (const name of [...files.keys()]) if (isWithin(name, path)) files.delete(name);
        }),
      rename: (from, to) =>
        add(from, (files) => {
          for (const [name, file] of [...files]) {
            if (!isWithin(name, from)) continue;
            files.delete(name);
            files.set(to + name.slice(from.length), file);
          }
        }),
      requireFlush: () => {},
      sync: () => {
        if (generation === this.#generation) this.#syncAll();
      },
    };
  }

  #add(path: string, apply: ApplyOperation, size: number): void {
    this.#runDueSyncs();
    const [orderingKey = ''] = path.split('/');
    const operation = { orderingKey, at: this.#options.now(), size, apply };
    if (isSyncedImmediately(orderingKey)) apply(this.#synced, operation.at);
    else this.#unsynced.push(operation);
  }

  /** Performs the syncs that are due. */
  #runDueSyncs(): void {
    const now = this.#options.now();
    if (now < this.#nextSync) return;
    let last = this.#nextSync;
    while (this.#nextSync <= now) {
      last = this.#nextSync;
      this.#nextSync += this.#intervalFrom(last);
    }
    const first = this.#unsynced.findIndex(({ at }) => at > last);
    const due = this.#unsynced.splice(0, first === -1 ? this.#unsynced.length : first);
    for (const operation of due) operation.apply(this.#synced, operation.at);
  }

  #intervalFrom(sync: number): number {
    const maxIntervalMs = sync < this.#slowUntil ? slowSyncMs : fastSyncMs;
    return this.#options.syncIntervalMs ?? 1 + this.#randomInt(maxIntervalMs);
  }

  #syncAll(): void {
    for (const operation of this.#unsynced.splice(0)) operation.apply(this.#synced, operation.at);
  }

  /**
   * Returns a prefix of the bytes. It may be padded with zeros, as when a file grew before its contents were
   * written.
   */
  #tear(bytes: Buffer): Buffer {
    const survivingCount = this.#randomInt(bytes.length);
    if (this.#randomInt(2) === 0) return bytes.subarray(0, survivingCount);
    return Buffer.concat([bytes.subarray(0, survivingCount)], bytes.length);
  }

  #randomInt(limit: number): number {
    return Math.floor(this.#options.random() * limit);
  }
}

function getParts(files: Files, path: string): readonly Buffer[] {
  return files.get(path)?.parts ?? [];
}

function isSyncedImmediately(orderingKey: string): boolean {
  return (
    orderingKey === metadataDirectory ||
    orderingKey === metaPropertiesName ||
    orderingKey === cleanShutdownName
  );
}

function isWithin(name: string, path: string): boolean {
  return name === path || (name[path.length] === '/' && name.startsWith(path));
}

/**
 * Copies a file into its own allocation. The memory of logs is counted by whole buffers, so it must not come
 * from a shared pool.
 */
function toStoredFile(parts: readonly Buffer[], modified: number): StoredFile {
  const bytes = Buffer.alloc(parts.reduce((size, part) => size + part.length, 0));
  let position = 0;
  for (const part of parts) position += part.copy(bytes, position);
  return { bytes, modified };
}
