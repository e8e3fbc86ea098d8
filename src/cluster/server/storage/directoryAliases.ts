/**
 * Gives a partition's directory another name if the disk cannot store Kafka's name. On a case-insensitive
 * disk, `orders-0` is stored as `orders+1-0` if `Orders-0` exists. `aux.log-0` is stored as `aux+1.log-0`,
 * because Windows reserves `aux`. Topic names cannot contain `+`, so the alias alone identifies the
 * partition. The brokers, the checkpoints and the snapshots use only Kafka's names.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { isReservedFileName } from '../../../base/files/portableFileName.ts';
import { lockFileName } from '../../../base/storedData/lockHolder.ts';
import { maxFileNameLength } from '../../broker/storage/nodeDirectory.ts';
import type { Storage } from '../../broker/storage/storage.ts';

/** The names of the entries in one broker's directory. */
export class DirectoryAliases {
  readonly #ignoresCase: boolean;
  /** The names on the disk, by Kafka's name. */
  readonly #storedNames = new Map<string, string>();
  readonly #lowercaseStoredNames = new Set<string>();

  /**
   * @param dataDirectory a locked data directory; its lock file shows whether the disk ignores case
   * @param storedNames the existing entries of the broker's directory
   */
  constructor(dataDirectory: string, storedNames: readonly string[] = []) {
    this.#ignoresCase = existsSync(join(dataDirectory, lockFileName.toUpperCase()));
    for (const storedName of storedNames) this.#add(removeAlias(storedName), storedName);
  }

  /** Returns the path on the disk, and reserves its first segment if that is new. */
  resolve(path: string): string {
    const [name = ''] = path.split('/', 1);
    return (this.#storedNames.get(name) ?? this.#reserve(name)) + path.slice(name.length);
  }

  /** Returns a storage that accepts Kafka's names, and passes the names on the disk to `storage`. */
  wrap(storage: Storage): Storage {
    return {
      append: (path, bytes) => storage.append(this.resolve(path), bytes),
      truncate: (path, size) => storage.truncate(this.resolve(path), size),
      replace: (path, bytes) => storage.replace(this.resolve(path), bytes),
      remove: (path) => {
        storage.remove(this.resolve(path));
        this.#release(path);
      },
      rename: (from, to) => {
        storage.rename(this.resolve(from), this.resolve(to));
        this.#release(from);
      },
      requireFlush: (path) => storage.requireFlush(this.resolve(path)),
      sync: (scope) => storage.sync(scope),
    };
  }

  #reserve(name: string): string {
    const isUnusable = (candidate: string): boolean =>
      isReservedFileName(candidate) || this.#lowercaseStoredNames.has(candidate.toLowerCase());
    let storedName = name;
    for (let number = 1; this.#ignoresCase && isUnusable(storedName); number++)
      storedName = createAlias(name, number);
    this.#add(name, storedName);
    return storedName;
  }

  #add(name: string, storedName: string): void {
    this.#storedNames.set(name, storedName);
    this.#lowercaseStoredNames.add(storedName.toLowerCase());
  }

  /** Does nothing for a file inside a directory. */
  #release(path: string): void {
    const storedName = this.#storedNames.get(path);
    if (storedName !== undefined) this.#lowercaseStoredNames.delete(storedName.toLowerCase());
    this.#storedNames.delete(path);
  }
}

/** Returns Kafka's name for a path that is relative to a broker's directory. */
export function removeAlias(storedPath: string): string {
  return storedPath.replace(/^([^/.-]*)\+\d+/, '$1');
}

/** The marker precedes the first `.` or `-`, so that the prefix `__` and all suffixes are retained. */
function createAlias(name: string, number: number): string {
  const marker = `+${number}`;
  // Deleted and stray directories may be shortened, as in Kafka. A partition's name must remain complete.
  const shortened = /\d$/.test(name) ? name : name.slice(marker.length - maxFileNameLength);
  return shortened.replace(/(?=[.-]|$)/, marker);
}
