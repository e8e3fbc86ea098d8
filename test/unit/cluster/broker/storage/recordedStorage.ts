/**
 * A storage that records operations in order, so that a test can get the files that a crash at any point
 * would leave.
 */
import type { Storage, StoredFile, StoredFiles } from '../../../../../src/cluster/broker/storage/storage.ts';

type Operation = (files: Map<string, Buffer>, maxBytes: number) => void;

export class RecordedStorage {
  readonly #operations: { readonly perform: Operation; readonly size: number }[] = [];
  readonly #initialFiles: StoredFiles;

  /** @param before The files at the start of the process. */
  constructor(before: StoredFiles = new Map()) {
    this.#initialFiles = before;
  }

  /** The number of recorded operations. */
  get length(): number {
    return this.#operations.length;
  }

  /** Returns the byte count of an append, which can be torn, or 0 for other operations. */
  operationSize(index: number): number {
    return this.#operations[index]?.size ?? 0;
  }

  /**
   * Returns the storage of one node, with `prefix` added to its paths. All nodes share one order of
   * operations.
   */
  withPrefix(prefix: string): Storage {
    return {
      append: (path, bytes) => {
        const copy = Buffer.from(bytes);
        this.#add(copy.length, (files, maxBytes) => {
          const before = files.get(prefix + path) ?? Buffer.alloc(0);
          files.set(prefix + path, Buffer.concat([before, copy.subarray(0, maxBytes)]));
        });
      },
      truncate: (path, size) =>
        this.#add(0, (files) => {
          files.set(prefix + path, (files.get(prefix + path) ?? Buffer.alloc(0)).subarray(0, size));
        }),
      replace: (path, bytes) =>
        this.#add(0, (files) => {
          files.set(prefix + path, bytes);
        }),
      remove: (path) =>
        this.#add(0, (files) => {
          for (const name of [...files.keys()]) if (isWithin(name, prefix + path)) files.delete(name);
        }),
      rename: (from, to) =>
        this.#add(0, (files) => {
          for (const [name, bytes] of [...files]) {
            if (!isWithin(name, prefix + from)) continue;
            files.delete(name);
            files.set(prefix + to + name.slice(prefix.length + from.length), bytes);
          }
        }),
      // A process crash does not lose written data, so there is nothing to sync.
      requireFlush: () => {},
      sync: () => {},
    };
  }

  /** Returns the files after the first `count` operations and `tornBytes` bytes of the next append. */
  files(count = this.length, tornBytes = 0): StoredFiles {
    const files = new Map([...this.#initialFiles].map(([path, { bytes }]) => [path, bytes]));
    for (const { perform } of this.#operations.slice(0, count)) perform(files, Number.POSITIVE_INFINITY);
    if (tornBytes > 0) this.#operations[count]?.perform(files, tornBytes);
    return new Map([...files].map(([path, bytes]) => [path, storedFile(bytes)]));
  }

  #add(size: number, perform: Operation): void {
    this.#operations.push({ perform, size });
  }
}

/** Returns the files in a directory, keyed by relative path. */
export function filesUnder(files: StoredFiles, prefix: string): StoredFiles {
  return new Map(
    [...files]
      .filter(([path]) => path.startsWith(prefix))
      .map(([path, file]) => [path.slice(prefix.length), file]),
  );
}

function storedFile(bytes: Buffer): StoredFile {
  return { bytes: Buffer.from(bytes), modified: 0 };
}

function isWithin(name: string, path: string): boolean {
  return name === path || name.startsWith(`${path}/`);
}
