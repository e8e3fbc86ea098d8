/** Tests that an interrupted restore leaves either the old data or the snapshot. */
import assert from 'node:assert/strict';
import { globSync, mkdirSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { completeRestore, stageRestore } from '../../../../../src/cluster/server/storage/stagedRestore.ts';
import { temporaryDirectory } from './temporaryDirectory.ts';

describe('a staged restore', () => {
  const directory = temporaryDirectory();
  const file = { bytes: Buffer.from('x'), modified: 0 };
  const stage = (...names: readonly string[]): Promise<void> => {
    const files = new Map(names.map((name) => [name, file]));
    const nodes = new Map([1, 2].map((nodeId) => [nodeId, files]));
    return stageRestore({ directory: directory() }, nodes, 'cluster');
  };
  const listFiles = (): readonly string[] =>
    globSync(['*/*', '.*'], { cwd: directory() })
      .map((path) => path.replaceAll('\\', '/'))
      .sort();

  beforeEach(() => {
    for (const node of ['node-1', 'node-2']) {
      mkdirSync(join(directory(), node));
      writeFileSync(join(directory(), node, 'old'), '');
    }
  });

  it('keeps the old data if a file cannot be written', async () => {
    await assert.rejects(stage('new', 'new/below-a-file'), { name: 'StorageError' });
    await completeRestore(directory());
    assert.deepEqual(listFiles(), ['node-1/old', 'node-2/old']);
  });

  it('keeps the modification times, which retention uses', async () => {
    await stage('new');
    await completeRestore(directory());
    assert.equal(statSync(join(directory(), 'node-1', 'new')).mtimeMs, file.modified);
  });

  it('is completed after a crash between two brokers', async () => {
    await stage('new');
    rmSync(join(directory(), 'node-1'), { recursive: true });
    renameSync(join(directory(), '.eddy-restore', 'node-1'), join(directory(), 'node-1'));
    await completeRestore(directory());
    assert.deepEqual(listFiles(), ['.restored', 'node-1/new', 'node-2/new']);
  });
});
