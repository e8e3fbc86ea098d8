/**
 * Reads a data directory at startup. It has one subdirectory per broker (`node-1`, `node-2`, …) with Kafka's
 * files. If a replica's file equals a copy that was already read, or is a prefix of it, they share one
 * buffer.
 */

import { join } from 'node:path';
import { errorCode } from '../../base/errors.ts';
import { addTo } from '../../base/multimap.ts';
import { type FolderEntry, readFolder } from '../../base/readFolder.ts';
import { readFile, rm, stat } from '../../base/retryingFs.ts';
import { retryWhileBusy } from '../../base/retryWhileBusy.ts';
import type { StoredFile, StoredFiles } from '../broker/storage/storage.ts';
import { DirectoryAliases, removeAlias } from './directoryAliases.ts';
import { temporarySuffix } from './fileStorage.ts';

/** Returns the name of a broker's subdirectory. */
export function nodeDirectoryName(nodeId: number): string {
  return `node-${nodeId}`;
}

/** Returns each broker's files by relative path. The map is empty for a broker without a directory. */
export async function readNodeFiles(
  directory: string,
  nodeIds: readonly number[],
): Promise<ReadonlyMap<number, StoredFiles>> {
  const nodes = new Map<number, Map<string, StoredFile>>();
  const nodeIdsByPath = new Map<string, number[]>();
  for (const nodeId of nodeIds) {
    nodes.set(nodeId, new Map());
    for (const path of await listFiles(join(directory, nodeDirectoryName(nodeId)))) {
      addTo(nodeIdsByPath, path, nodeId);
    }
  }
  for (const [path, ownerIds] of nodeIdsByPath) {
    // Read all brokers' copies of a file one after another, so that the buffers of duplicates are released
    // early.
    const copies: StoredFile[] = [];
    for (const nodeId of ownerIds) {
      const file = await readStoredFile(join(directory, nodeDirectoryName(nodeId), path));
      const matchingCopy = copies.find(({ bytes }) => startsWithBytes(bytes, file.bytes));
      const deduplicatedFile =
        matchingCopy === undefined
          ? file
          : { ...file, bytes: matchingCopy.bytes.subarray(0, file.bytes.length) };
      copies.push(deduplicatedFile);
      nodes.get(nodeId)?.set(removeAlias(path), deduplicatedFile);
    }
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

async function readStoredFile(path: string): Promise<StoredFile> {
  const bytes = await readFile(path);
  const { mtimeMs } = await stat(path);
  return { bytes, modified: mtimeMs };
}

function startsWithBytes(bytes: Buffer, prefix: Buffer): boolean {
  return bytes.length >= prefix.length && bytes.subarray(0, prefix.length).equals(prefix);
}
