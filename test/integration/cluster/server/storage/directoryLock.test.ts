import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { DirectoryLock } from '../../../../../src/cluster/server/storage/directoryLock.ts';
import { StorageError } from '../../../../../src/cluster/server/storage/storageError.ts';
import { temporaryDirectory } from '../../../../unit/cluster/server/storage/temporaryDirectory.ts';
import { createFileError, useFileSystemDoubles } from '../../../../unit/fileSystemDoubles.ts';

describe('DirectoryLock', () => {
  const fileSystem = useFileSystemDoubles();
  const directory = temporaryDirectory();

  it('fails while another running process holds the lock, and names that process', async () => {
    const other = spawn('sleep', ['60']);
    try {
      await writeFile(join(directory(), '.lock'), `${other.pid} - -`);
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
    await writeFile(join(directory(), '.lock'), `${other.pid} - -`);
    const lock = await DirectoryLock.acquire(directory(), 0);
    assert.deepEqual(await readdir(directory()), ['.lock']);
    await lock.release();
    assert.deepEqual(await readdir(directory()), []);
  });

  it('waits briefly for the previous holder to exit', async () => {
    const other = spawn('sleep', ['0.3']);
    await writeFile(join(directory(), '.lock'), `${other.pid} - -`);
    await (await DirectoryLock.acquire(directory(), 10_000)).release();
  });

  it('takes over a lock whose PID has been reused by another program', async function () {
    const other = spawn('sleep', ['60']);
    try {
      // A lock identifies its process by more than the PID only on Linux.
      if (process.platform !== 'linux') this.skip();
      await writeFile(join(directory(), '.lock'), `${other.pid} ${hostname()} another-boot/1`);
      await (await DirectoryLock.acquire(directory(), 0)).release();
    } finally {
      other.kill();
    }
  });

  it('fails if the lock is from another machine, because its process may still be running', async function () {
    if (process.platform !== 'linux') this.skip();
    await writeFile(join(directory(), '.lock'), `${process.pid} build-7 a-boot/1`);
    const expectedError =
      /The data directory is in use by process \d+ on build-7\. If that process is not a Kafka cluster, delete /;
    await assert.rejects(DirectoryLock.acquire(directory(), 0), expectedError);
  });

  it('fails immediately if a stale lock cannot be moved away', async () => {
    const other = spawn('true');
    await once(other, 'exit');
    await writeFile(join(directory(), '.lock'), `${other.pid} - -`);
    await mkdir(join(directory(), `.lock.${process.pid}`, 'in the way'), { recursive: true });
    await assert.rejects(DirectoryLock.acquire(directory()), { code: 'EISDIR' });
  });

  it('creates the directory', async () => {
    const lock = await DirectoryLock.acquire(join(directory(), 'a', 'b'), 0);
    await lock.release();
    assert.deepEqual(await readdir(directory()), ['a']);
  });

  it('does not remove the lock of the next holder when it is released twice', async () => {
    const lock = await DirectoryLock.acquire(directory(), 0);
    await lock.release();
    const next = await DirectoryLock.acquire(directory(), 0);
    await lock.release();
    assert.deepEqual(await readdir(directory()), ['.lock']);
    await next.release();
  });

  describe('with the PID of a running process', () => {
    const path = (): string => join(directory(), '.lock');
    const takeOver = async (): Promise<void> => (await DirectoryLock.acquire(directory(), 0)).release();
    const inUse = /The data directory is in use by process/;
    const environment = process.env;
    let other: ChildProcess;

    beforeEach(() => {
      other = spawn(process.execPath, ['-e', 'process.stdin.resume()']);
    });

    afterEach(() => {
      other.kill();
      process.env = environment;
    });

    /** Writes the lock file that the other process would write. */
    async function lockAsOther(): Promise<void> {
      const { pid } = process;
      Object.defineProperty(process, 'pid', { value: other.pid });
      const lock = await DirectoryLock.acquire(directory(), 0).finally(() =>
        Object.defineProperty(process, 'pid', { value: pid }),
      );
      const text = await readFile(path());
      await lock.release();
      await writeFile(path(), text);
    }

    it('does not treat a lock file that is in use as stale', async () => {
      await writeFile(path(), `${other.pid} - -`);
      fileSystem.fail('readFile', /\.lock$/, 'EBUSY', 2);
      await assert.rejects(takeOver(), inUse);
    });

    describe('on macOS', () => {
      beforeEach(function () {
        if (process.platform === 'win32') this.skip();
        fileSystem.setPlatform('darwin');
      });

      it('recognizes a holder with another time zone and locale', async () => {
        process.env = { ...environment, TZ: 'KST-9', LC_ALL: 'ko_KR.UTF-8' };
        await lockAsOther();
        process.env = { ...environment, TZ: 'EST5', LC_ALL: 'de_DE.UTF-8' };
        await assert.rejects(takeOver(), inUse);
      });

      it('takes over the lock if the start time differs', async () => {
        await lockAsOther();
        await writeFile(path(), (await readFile(path(), 'utf8')).replace(/ 20\d\d\b/, ' 2001'));
        await takeOver();
      });
    });

    describe('on Windows', () => {
      /** Simulates the result of opening the lock file without sharing it. */
      function setHeldOpen(isHeldOpen: boolean): void {
        fileSystem.intercept('open', (call, [file, flags, ...rest]) => {
          if (typeof flags !== 'number') return call(file, flags, ...rest);
          if (isHeldOpen) throw createFileError('EBUSY');
          return call(file, 'r');
        });
      }

      beforeEach(() => fileSystem.setPlatform('win32'));

      it('takes over a lock that no process holds open', async () => {
        await lockAsOther();
        setHeldOpen(false);
        await takeOver();
      });

      it('fails while a process holds the lock open', async () => {
        await lockAsOther();
        setHeldOpen(true);
        await assert.rejects(takeOver(), inUse);
      });
    });
  });
});
