/** Loads a whole memory file. */
import assert from 'node:assert/strict';
import { closeSync, openSync } from 'node:fs';
import type { StoredFile, StoredFiles } from '../../../../../src/cluster/broker/storage/storage.ts';
import { listSnapshotFile } from '../../../../../src/cluster/server/storage/snapshotFormat.ts';

/** Returns the files by node. Nodes with the same entry have the same object. */
export function readSnapshotFile(
  path: string,
): { readonly nodes: ReadonlyMap<number, StoredFiles> } | undefined {
  const descriptor = openSync(path, 'r');
  try {
    const contents = listSnapshotFile(descriptor);
    const loaded = new Map<StoredFile, StoredFile>();
    const load = (file: StoredFile): StoredFile => {
      if (!loaded.has(file)) loaded.set(file, { bytes: file.bytes, modified: file.modified });
      return loaded.get(file) ?? assert.fail();
    };
    const loadAll = (files: StoredFiles): StoredFiles =>
      new Map(Array.from(files, ([name, file]) => [name, load(file)]));
    return (
      contents && {
        nodes: new Map(Array.from(contents.nodes, ([nodeId, files]) => [nodeId, loadAll(files)])),
      }
    );
  } finally {
    closeSync(descriptor);
  }
}
