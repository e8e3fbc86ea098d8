import assert from 'node:assert/strict';
import { NodeDirectory } from '../../../../../src/cluster/broker/storage/nodeDirectory.ts';
import { StorageQueue } from '../../../../../src/cluster/broker/storage/storageQueue.ts';

describe('NodeDirectory', () => {
  it('writes the clean shutdown file after syncing the logs, and removes it before the next append', () => {
    const queue = new StorageQueue();
    const storage = queue.forDirectory('n');
    const directory = new NodeDirectory(storage, [1]);
    storage.append('t-0/0.log', Buffer.from('a'));
    directory.saveCleanShutdown(7);
    directory.saveCleanShutdown(undefined);
    storage.append('t-0/0.log', Buffer.from('b'));
    const steps = queue.take().map((step) => step.flat().map(({ kind, path }) => `${kind} ${path}`));
    assert.deepEqual(steps, [
      ['append n/t-0/0.log'],
      ['sync n'],
      ['replace n/.kafka_cleanshutdown'],
      ['remove n/.kafka_cleanshutdown'],
      ['sync n'],
      ['append n/t-0/0.log'],
    ]);
  });
});
