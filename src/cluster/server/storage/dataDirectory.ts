/**
 * Lists a data directory at startup. It has one subdirectory per broker (`node-1`, `node-2`, …) with Kafka's
 * files. A file is read only when the recovery needs it.
 */

import { type Stats, statSync } from 'node:fs';
import { join } from 'node:path';
import { errorCode } from '../../../base/errors.ts';
import { type FolderEntry, readFolder } from '../../../base/files/readFolder.ts';
import { rm } from '../../../base/files/retryingFs.ts';
import { busyTimeoutMs, retryWhileBusy, retryWhileBusySync } from '../../../base/files/retryWhileBusy.ts';
import type { StoredFile, StoredFiles } from '../../broker/storage/storage.ts';
import { DirectoryAliases, removeAlias } from './directoryAliases.ts';
import { temporarySuffix } from './fileStorage.ts';
import { readFileRange } from './readFileRange.ts';

/** Returns the name of a broker's subdirectory. */
export function nodeDirectoryName(nodeId: number): string {
  return `node-${nodeId}`;
}

/** Returns each broker's files by relative path. The map is empty for a broker without a directory. */
export async function readNodeFiles(
  directory: string,
  nodeIds: readonly number[],
): Promise<ReadonlyMap<number, StoredFiles>> {
  const nodes = new Map<number, StoredFiles>();
  for (const nodeId of nodeIds) {
    const nodeDirectory = join(directory, nodeDirectoryName(nodeId));
    const paths = await listFiles(nodeDirectory);
    nodes.set(nodeId, new Map(paths.map((path) => [removeAlias(path), new ListedFile(nodeDirectory, path)])));
  }
  return nodes;
}

/** Returns the names in a broker's directory, including those of empty directories. */
export async function readAliases(directory: string, nodeId: number): Promise<DirectoryAliases> {
  const entries = await listEntries(join(directory, nodeDirectoryName(nodeId)));
  const names = entries.map(({ name }) => name);
  return new DirectoryAliases(directory, names);
}

async function listEntries(directory: string): Promise<readonly FolderEntry[]> {
  try {
    return await retryWhileBusy(() => readFolder(directory));
  } catch (error) {
    if (errorCode(error) === 'ENOENT') return [];
    throw error;
  }
}

/**
 * Returns relative file paths with `/` as the separator. Deletes temporary files that a crash left behind.
 */
async function listFiles(directory: string): Promise<readonly string[]> {
  const listEntry = async (entry: FolderEntry): Promise<readonly string[]> => {
    const path = join(directory, entry.name);
    if (entry.isDirectory()) return (await listFiles(path)).map((file) => `${entry.name}/${file}`);
    if (!entry.isFile()) return [];
    if (!entry.name.endsWith(temporarySuffix)) return [entry.name];
    await rm(path, { force: true });
    return [];
  };
  return (await Promise.all((await listEntries(directory)).map(listEntry))).flat();
}

/**
 * A file that is read on demand. Only a segment is read again for each use. The recovery of another replica
 * can read it after its own recovery has replaced or removed it. A removed file is empty.
 */
class ListedFile implements StoredFile {
  readonly #directory: string;
  readonly #path: string;
  #firstStats: FileStats | undefined;
  #bytes: Buffer | undefined;

  constructor(directory: string, path: string) {
    this.#directory = directory;
    this.#path = path;
  }

  get modified(): number {
    return this.#stats.mtimeMs;
  }

  get onDisk(): NonNullable<StoredFile['onDisk']> {
    return { sizeBytes: this.#stats.size, read: (position, length) => this.#read(position, length) };
  }

  get bytes(): Buffer {
    if (this.#path.endsWith('.log')) return this.#read(0, this.#readStats().size);
    this.#bytes ??= this.#read(0, this.#stats.size);
    return this.#bytes;
  }

  get #stats(): FileStats {
    this.#firstStats ??= this.#readStats();
    return this.#firstStats;
  }

  #readStats(): FileStats {
    const path = join(this.#directory, this.#path);
    const stats = retryWhileBusySync(() => statSync(path, { throwIfNoEntry: false }), busyTimeoutMs());
    return { size: stats?.size ?? 0, mtimeMs: stats?.mtimeMs ?? 0 };
  }

  #read(position: number, length: number): Buffer {
    return length === 0
      ? Buffer.alloc(0)
      : readFileRange(join(this.#directory, this.#path), position, length);
  }
}

type FileStats = Pick<Stats, 'size' | 'mtimeMs'>;
