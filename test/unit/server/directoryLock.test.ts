import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, readdir, writeFile } from 'node:fs/promises';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { DirectoryLock } from '../../../src/server/directoryLock.ts';
import { StorageError } from '../../../src/server/storageError.ts';
import { temporaryDirectory } from './temporaryDirectory.ts';

describe('DirectoryLock', () => {
  const directory = temporaryDirectory();

  it('fails while another running process holds the lock, and names that process', async () => {
    const other = spawn('sleep', ['60']);
    try {
      await writeFile(join(directory(), '.lock'), String(other.pid));
      await assert.rejects(DirectoryLock.acquire(directory(), 150), (error) => {
        assert.ok(error instanceof StorageError);
        assert.equal(error.code, 'EBUSY');
        assert.ok(error.message.includes(`in use by process ${other.pid}`));
        return true;
      });
    } finally {
      other.kill();
    }
  });

  it('takes over the lock of a dead process, and removes it on release', async () => {
    const other = spawn('true');
    await once(other, 'exit');
    await writeFile(join(directory(), '.lock'), String(other.pid));
    const lock = await DirectoryLock.acquire(directory(), 0);
    assert.deepEqual(await readdir(directory()), ['.lock']);
    await lock.release();
    assert.deepEqual(await readdir(directory()), []);
  });

  it('waits briefly for the previous holder to exit', async () => {
    const other = spawn('sleep', ['0.3']);
    await writeFile(join(directory(), '.lock'), String(other.pid));
    await (await DirectoryLock.acquire(directory(), 10_000)).release();
  });

  it('takes over a lock whose PID has been reused by another program', async () => {
    const other = spawn('sleep', ['60']);
    try {
      // A lock identifies its process by more than the PID only on Linux.
      if (process.platform !== 'linux') return;
      await writeFile(join(directory(), '.lock'), `${other.pid} ${hostname()} another-boot/1`);
      await (await DirectoryLock.acquire(directory(), 0)).release();
    } finally {
      other.kill();
    }
  });

  it('fails if the lock is from another machine, because its process may still be running', async () => {
    await writeFile(join(directory(), '.lock'), `${process.pid} build-7 a-boot/1`);
    const expectedError =
      /The data directory is in use by process \d+ on build-7\. If that process is not a Kafka cluster, delete /;
    if (process.platform === 'linux')
      await assert.rejects(DirectoryLock.acquire(directory(), 0), expectedError);
  });

  it('fails immediately if a stale lock cannot be moved away', async () => {
    const other = spawn('true');
    await once(other, 'exit');
    await writeFile(join(directory(), '.lock'), String(other.pid));
    await mkdir(join(directory(), `.lock.${process.pid}`, 'in the way'), { recursive: true });
    await assert.rejects(DirectoryLock.acquire(directory()), { code: 'EISDIR' });
  });

  it('creates the directory', async () => {
    const lock = await DirectoryLock.acquire(join(directory(), 'a', 'b'), 0);
    await lock.release();
    assert.deepEqual(await readdir(directory()), ['a']);
  });
});
