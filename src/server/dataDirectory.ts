/**
 * A data directory as it is found when a process starts: `node-1`, `node-2`, … with Kafka's files in each. It
 * reads, and removes only what a crash left half written; what replicas have in common is kept in memory
 * once.
 */

import { readdir, readFile, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { errorCode } from '../base/errors.ts';
import { addTo } from '../base/multimap.ts';
import type { StoredFile, StoredFiles } from '../broker/storage/storage.ts';
import { temporarySuffix } from './fileStorage.ts';

/** A node's directory in the data directory. */
export function nodeDirectoryName(nodeId: number): string {
  return `node-${nodeId}`;
}

/** All files of each node, by their paths in its directory. A node without a directory has none. */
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
    // The same segment of every replica, one after the other, so that at no time there are many copies.
    const copies: StoredFile[] = [];
    for (const nodeId of ownerIds) {
      const file = await readStoredFile(join(directory, nodeDirectoryName(nodeId), path));
      const matchingCopy = copies.find(({ bytes }) => startsWithBytes(bytes, file.bytes));
      const shared =
        matchingCopy === undefined
          ? file
          : { ...file, bytes: matchingCopy.bytes.subarray(0, file.bytes.length) };
      copies.push(shared);
      nodes.get(nodeId)?.set(path, shared);
    }
  }
  return nodes;
}

/**
 * Paths of files with `/` between their parts; what a crash left half written is not among them, and goes.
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
