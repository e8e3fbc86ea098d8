import assert from 'node:assert/strict';
import syncFs from 'node:fs';
import fs, { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { StorageQueue } from '../../../../../src/cluster/broker/storage/storageQueue.ts';
import { FileStorage } from '../../../../../src/cluster/server/storage/fileStorage.ts';
import { temporaryDirectory } from './temporaryDirectory.ts';

for (const flush of ['os', 'always'] as const) {
  describe(`FileStorage, flush=${flush}`, () => {
    const directory = temporaryDirectory();
    let queue: StorageQueue;
    let written: number[];
    let failure: unknown;
    let files: FileStorage;

    beforeEach(() => {
      queue = new StorageQueue();
      written = [];
      failure = undefined;
      files = new FileStorage(directory(), queue, flush, {
        onWritten: (position) => written.push(position),
        onError: (error) => {
          failure = error;
        },
      });
    });
    const readText = async (path: string): Promise<string> =>
      (await readFile(join(directory(), path))).toString();

    it('performs operations in order, and reports its progress', async () => {
      const storage = queue.forDirectory('node-1');
      storage.append('t-0/0.log', Buffer.from('abc'));
      storage.append('t-0/0.log', Buffer.from('def'));
      storage.truncate('t-0/0.log', 4);
      storage.append('t-0/0.log', Buffer.from('x'));
      storage.replace('meta', Buffer.from('old'));
      storage.replace('meta', Buffer.from('new'));
      storage.append('gone-0/0.log', Buffer.from('g'));
      storage.rename('gone-0', 'gone-0-delete');
      storage.remove('gone-0-delete');
      storage.append('gone-0/0.log', Buffer.from('again'));
      storage.remove('never-there');
      await files.close();
      assert.equal(failure, undefined);
      assert.equal(await readText('node-1/t-0/0.log'), 'abcdx');
      assert.equal(await readText('node-1/meta'), 'new');
      assert.equal(await readText('node-1/gone-0/0.log'), 'again');
      assert.deepEqual((await readdir(join(directory(), 'node-1'))).sort(), ['gone-0', 'meta', 't-0']);
      assert.equal(written.at(-1), queue.operationCount);
    });

    it('syncs all files under their current names on request', async () => {
      const storage = queue.forDirectory('node-1');
      storage.append('t-0/0.log.cleaned', Buffer.from('abc'));
      storage.rename('t-0/0.log.cleaned', 't-0/0.log');
      storage.append('gone-0/0.log', Buffer.from('g'));
      storage.replace('gone-0/meta', Buffer.from('g'));
      storage.remove('gone-0/0.log');
      storage.rename('gone-0', 'gone-0-delete');
      storage.remove('gone-0-delete');
      storage.replace('meta', Buffer.from('m'));
      storage.sync();
      storage.replace('vouches', Buffer.from('v'));
      const syncedPaths = await captureSyncsBefore(join(directory(), 'node-1/vouches'), () => files.close());
      assert.equal(failure, undefined);
      // Windows cannot flush a directory.
      const directories = process.platform === 'win32' ? [] : ['t-0', '.'];
      for (const path of ['t-0/0.log', 'meta', ...directories])
        assert.ok(
          syncedPaths.has(join(directory(), 'node-1', path)),
          `${path} is not among ${[...syncedPaths]}`,
        );
    });

    it('handles operations that arrive during a write, for more files than it keeps open', async () => {
      const storage = queue.forDirectory('node-1');
      for (let round = 0; round < 3; round++) {
        for (let file = 0; file < 300; file++) storage.append(`t-${file}/0.log`, Buffer.from(`${round}`));
        files.drain();
      }
      await files.close();
      assert.equal(failure, undefined);
      for (const file of [0, 150, 299]) assert.equal(await readText(`node-1/t-${file}/0.log`), '012');
    });

    it('reports progress for each written and each flushed file while it closes', async () => {
      const storage = queue.forDirectory('node-1');
      for (let file = 0; file < 10; file++) storage.append(`t-0/${file}.log`, Buffer.from('a'));
      storage.sync();
      let reportCount = 0;
      await files.close(() => reportCount++);
      assert.ok(reportCount >= 20, `${reportCount} reports`);
    });

    it('appends to a file from a previous process', async () => {
      await mkdir(join(directory(), 'node-1'));
      await writeFile(join(directory(), 'node-1/0.log'), 'before ');
      queue.forDirectory('node-1').append('0.log', Buffer.from('after'));
      await files.close();
      assert.equal(await readText('node-1/0.log'), 'before after');
    });

    it('appends more parts than one system call accepts', async () => {
      const lines = Array.from({ length: 5_000 }, (_, index) => `${index}\n`);
      const storage = queue.forDirectory('node-1');
      for (const line of lines) storage.append('t-0/0.log', Buffer.from(line));
      await files.close();
      assert.equal(await readText('node-1/t-0/0.log'), lines.join(''));
    });

    it('continues a partial write, and repeats no bytes after a busy error', async () => {
      const storage = queue.forDirectory('node-1');
      for (const text of ['ab', '', 'c', 'defgh', '']) storage.append('t-0/0.log', Buffer.from(text));
      await withPartialWrites(() => files.close());
      assert.equal(failure, undefined);
      assert.equal(await readText('node-1/t-0/0.log'), 'abcdefgh');
    });

    it('stops at the first failure and reports it', async () => {
      await writeFile(join(directory(), 'node-1'), 'a file where a directory should be');
      const storage = queue.forDirectory('node-1');
      storage.append('t-0/0.log', Buffer.from('abc'));
      files.drain();
      await files.close();
      assert.match(String((failure as NodeJS.ErrnoException).code), /ENOTDIR|EEXIST/);
      assert.deepEqual(written, []);
      storage.replace('other', Buffer.from('x'));
      await files.close();
      assert.deepEqual(written, []);
    });
  });
}

/**
 * Returns the paths that `action` syncs before it opens `last`. A temporary file is listed under its final
 * name.
 */
async function captureSyncsBefore(last: string, action: () => Promise<void>): Promise<ReadonlySet<string>> {
  const { open } = fs;
  const syncedPaths = new Set<string>();
  let isLastOpened = false;
  fs.open = async (path, ...rest) => {
    isLastOpened ||= String(path).startsWith(last);
    const handle = await open(path, ...rest);
    for (const name of ['sync', 'datasync'] as const) {
      const originalSync = handle[name].bind(handle);
      handle[name] = () => {
        if (!isLastOpened) syncedPaths.add(String(path).replace(/\.tmp$/, ''));
        return originalSync();
      };
    }
    return handle;
  };
  syncBuiltinESMExports();
  try {
    await action();
  } finally {
    fs.open = open;
    syncBuiltinESMExports();
  }
  return syncedPaths;
}

/** Runs `action` while each write stores at most three bytes. The second write fails with EBUSY. */
async function withPartialWrites(action: () => Promise<void>): Promise<void> {
  const { writevSync } = syncFs;
  let callCount = 0;
  syncFs.writevSync = (file, parts) => {
    callCount += 1;
    if (callCount === 2) throw Object.assign(new Error('The file is busy.'), { code: 'EBUSY' });
    return writevSync(file, [Buffer.concat(parts as readonly Buffer[]).subarray(0, 3)]);
  };
  syncBuiltinESMExports();
  try {
    await action();
  } finally {
    syncFs.writevSync = writevSync;
    syncBuiltinESMExports();
  }
  assert.equal(callCount, 4);
}
