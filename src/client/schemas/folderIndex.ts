/**
 * Finds the schema files that define a name. Consecutive searches in a folder share one index, because a
 * start or a run searches once for each of its schemas.
 */
import { statSync } from 'node:fs';
import { dirname } from 'node:path';
import { BoundedMap } from '../../base/collections/boundedMap.ts';
import { addTo } from '../../base/collections/multimap.ts';
import { listFiles } from '../../base/files/listFiles.ts';
import { monotonicNow } from '../../base/time/clock.ts';

export interface IndexScope {
  /** Its subfolders are searched too. */
  readonly folder: string;
  /** Identifies the files that `readName` may read. */
  readonly root: string | undefined;
  readonly extension: string;
  readonly maxFiles?: number;
  /** Returns the name that a file defines. */
  readName(path: string): Promise<string | undefined>;
}

interface Index {
  readonly pathsByName: ReadonlyMap<string, readonly string[]>;
  /** The modification time of each folder, which changes if a file is added, renamed or deleted. */
  readonly folderTimes: ReadonlyMap<string, number | undefined>;
  /** Until this time, a name that the index lacks does not cause another read. */
  readonly trustedUntilMs: number;
  usedAtMs: number;
}

const maxFolders = 100;
const maxIndexes = 20;
/** The time after which an unused index expires. An edit can give a closer file a name that is indexed. */
const maxIdleMs = 2000;
/**
 * A name can be missing because a file was just edited, or because it is a nested type without its own file.
 * A small folder is read again for each such name. A larger one is read after a multiple of its read time.
 */
const maxSmallFolderFiles = 50;
const readTimeMultiple = 10;

const indexes = new BoundedMap<string, Index>(maxIndexes);

/** Serves the references of one schema. It reads the whole folder at most once. */
export class FolderIndex {
  readonly #scope: IndexScope;
  #fresh: Index | undefined;

  constructor(scope: IndexScope) {
    this.#scope = scope;
  }

  /** Returns the files of the first name that has any, closest first. */
  async find(...names: readonly string[]): Promise<readonly string[]> {
    const { folder, root, extension, readName } = this.#scope;
    const key = JSON.stringify([folder, root, extension]);
    const shared = indexes.get(key);
    if (this.#fresh === undefined && shared !== undefined && isCurrent(shared)) {
      shared.usedAtMs = monotonicNow();
      const [name = '', paths] = select(shared, names);
      if (paths.length === 0 && shared.usedAtMs < shared.trustedUntilMs) return paths;
      const currentNames = await Promise.all(paths.slice(0, 2).map(readName));
      if (paths.length > 0 && currentNames.every((currentName) => currentName === name)) return paths;
    }
    this.#fresh ??= await readIndex(this.#scope);
    indexes.set(key, this.#fresh);
    return select(this.#fresh, names)[1];
  }
}

function select({ pathsByName }: Index, names: readonly string[]) {
  const name = names.find((candidate) => pathsByName.has(candidate));
  return [name, name === undefined ? [] : (pathsByName.get(name) ?? [])] as const;
}

function isCurrent({ folderTimes, usedAtMs }: Index): boolean {
  if (monotonicNow() - usedAtMs > maxIdleMs) return false;
  return [...folderTimes].every(([folder, timeMs]) => readFolderTime(folder) === timeMs);
}

async function readIndex({ folder, extension, maxFiles, readName }: IndexScope): Promise<Index> {
  const startMs = monotonicNow();
  const files = listFiles(folder, { maxFolders });
  const folders = new Set([folder, ...files.map((path) => dirname(path))]);
  const folderTimes = new Map([...folders].map((path) => [path, readFolderTime(path)]));
  const pathsByName = new Map<string, string[]>();
  const paths = files.filter((file) => file.endsWith(extension)).slice(0, maxFiles);
  for (const path of paths) {
    const name = await readName(path);
    if (name !== undefined) addTo(pathsByName, name, path);
  }
  const usedAtMs = monotonicNow();
  const trustedMs = paths.length > maxSmallFolderFiles ? readTimeMultiple * (usedAtMs - startMs) : 0;
  return { pathsByName, folderTimes, usedAtMs, trustedUntilMs: usedAtMs + trustedMs };
}

function readFolderTime(folder: string): number | undefined {
  try {
    return statSync(folder).mtimeMs;
  } catch {
    return undefined;
  }
}
