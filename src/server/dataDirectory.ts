/**
 * Reads a data directory at startup. It has one subdirectory per broker (`node-1`, `node-2`, …) with Kafka's
 * files. If a replica's file equals a copy that was already read, or is a prefix of it, they share one
 * buffer.
 */

import { readdir, readFile, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { errorCode } from '../base/errors.ts';
import { addTo } from '../base/multimap.ts';
import type { StoredFile, StoredFiles } from '../broker/storage/storage.ts';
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
      nodes.get(nodeId)?.set(path, deduplicatedFile);
    }
  }
  return nodes;
}

/**
 * Returns relative file paths with `/` as the separator. Deletes temporary files that a crash left behind.
 */
async function listFiles(directory: string): Promise<readonly string[]> {
  const entries = await readdir(directory, { withFileTypes: true, recursive: true }).catch(
    (error: unknown) => {
      if (errorCode(error) === 'ENOENT') return [];
      throw error;
    },
  );
  const files = entries
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name));
  const isComplete = (path: string): boolean => !path.endsWith(temporarySuffix);
  for (const path of files) if (!isComplete(path)) await rm(path, { force: true });
  return files.filter(isComplete).map((path) => path.slice(directory.length + 1).replaceAll('\\', '/'));
}

async function readStoredFile(path: string): Promise<StoredFile> {
  const [bytes, { mtimeMs }] = [await readFile(path), await stat(path)];
  return { bytes, modified: mtimeMs };
}

function startsWithBytes(bytes: Buffer, prefix: Buffer): boolean {
  return bytes.length >= prefix.length && bytes.subarray(0, prefix.length).equals(prefix);
}
