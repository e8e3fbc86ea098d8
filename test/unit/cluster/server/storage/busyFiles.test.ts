/** Tests the writes of a cluster while another program, such as a virus scanner, holds a file. */
import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { StorageQueue } from '../../../../../src/cluster/broker/storage/storageQueue.ts';
import { FileStorage } from '../../../../../src/cluster/server/storage/fileStorage.ts';
import { StorageError } from '../../../../../src/cluster/server/storage/storageError.ts';
import { useFakeClock } from '../../../fakeClock.ts';
import { useFileSystemDoubles } from '../../../fileSystemDoubles.ts';
import { temporaryDirectory } from './temporaryDirectory.ts';

const checkpoint = 'replication-offset-checkpoint';

describe('a file that another program holds on Windows', () => {
  const clock = useFakeClock();
  const fileSystem = useFileSystemDoubles();
  const directory = temporaryDirectory();
  const readText = (name: string): string => readFileSync(join(directory(), 'node-1', name), 'utf8');

  async function open() {
    fileSystem.setPlatform('win32');
    const queue = new StorageQueue();
    const errors: unknown[] = [];
    const files = new FileStorage(directory(), queue, 'os', {
      onWritten: (position) => {
        queue.writtenCount = position;
      },
      onError: (error) => errors.push(error),
    });
    const storage = queue.forDirectory('node-1');
    const isWritten = (): boolean => queue.writtenCount === queue.operationCount;
    const write = async (): Promise<void> => {
      files.drain();
      await clock.advanceUntil(() => isWritten() || errors.length > 0);
    };
    for (const name of [checkpoint, 'quorum-state', 't-0/partition.metadata'])
      storage.replace(name, Buffer.from('old'));
    await write();
    return { storage, files, errors, write, isWritten };
  }

  it('delays no write if it is the high watermark checkpoint, which follows after the release', async () => {
    const { storage, errors, write, files } = await open();
    const release = fileSystem.fail('rename', /offset-checkpoint/, 'EPERM');
    for (const text of ['newer', 'newest']) {
      storage.replace(checkpoint, Buffer.from(text));
      storage.replace('quorum-state', Buffer.from(text));
      await write();
    }
    assert.deepEqual([readText(checkpoint), readText('quorum-state'), errors], ['old', 'newest', []]);
    release();
    storage.replace('quorum-state', Buffer.from('last'));
    await write();
    assert.equal(readText(checkpoint), 'newest');
    await files.close();
  });

  it('receives the postponed checkpoint at the close', async () => {
    const { storage, write, files } = await open();
    const release = fileSystem.fail('rename', /offset-checkpoint/, 'EBUSY');
    storage.replace(checkpoint, Buffer.from('new'));
    await write();
    release();
    await files.close();
    assert.equal(readText(checkpoint), 'new');
  });

  it('delays the removal of a partition until the checkpoint no longer lists it', async () => {
    const { storage, write, files, isWritten } = await open();
    const release = fileSystem.fail('rename', /offset-checkpoint/, 'EPERM');
    storage.replace(checkpoint, Buffer.from('new'));
    await write();
    storage.rename('t-0', 't-0.delete');
    files.drain();
    await clock.advance(2_000);
    assert.deepEqual([isWritten(), existsSync(join(directory(), 'node-1/t-0'))], [false, true]);
    release();
    await write();
    assert.deepEqual([readText(checkpoint), readText('t-0.delete/partition.metadata')], ['new', 'old']);
  });

  it('reports a checkpoint that fails for another reason', async () => {
    const { storage, errors, write } = await open();
    fileSystem.fail('rename', /offset-checkpoint/, 'EIO');
    storage.replace(checkpoint, Buffer.from('new'));
    await write();
    assert.match(errors.join(), /EIO/);
  });

  it('is reported after 60 s if it is any other file', async () => {
    const { storage, errors, write } = await open();
    fileSystem.fail('rename', /quorum-state/, 'EBUSY');
    storage.replace('quorum-state', Buffer.from('new'));
    const startMs = Date.now();
    await write();
    assert.ok(Date.now() - startMs >= 60_000);
    assert.match(
      StorageError.from(directory(), errors[0]).message,
      /^Another program, such as a virus scanner/,
    );
  });
});
