import assert from 'node:assert/strict';
import { readdirSync, readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { replaceFile, replaceFileSync } from '../../../../src/base/files/replaceFile.ts';
import { temporaryDirectory } from '../../cluster/server/storage/temporaryDirectory.ts';
import { useFileSystemDoubles } from '../../fileSystemDoubles.ts';

for (const replace of [replaceFile, replaceFileSync]) {
  describe(replace.name, () => {
    const fileSystem = useFileSystemDoubles();
    const directory = temporaryDirectory();
    const path = (): string => join(directory(), 'file');
    beforeEach(() => writeFileSync(path(), 'old'));

    it('replaces a file that a virus scanner holds briefly', async () => {
      fileSystem.fail('rename', /\.tmp$/, 'EPERM', 1);
      await replace(path(), 'new', { mode: 0o600 });
      assert.equal(readFileSync(path(), 'utf8'), 'new');
      assert.deepEqual(readdirSync(directory()), ['file']);
      if (process.platform !== 'win32') assert.equal(statSync(path()).mode & 0o777, 0o600);
    });

    it('leaves only the old file after a failure', async () => {
      fileSystem.fail('rename', /\.tmp$/, 'ENOSPC');
      await assert.rejects(async () => replace(path(), 'new'), { code: 'ENOSPC' });
      assert.equal(readFileSync(path(), 'utf8'), 'old');
      assert.deepEqual(readdirSync(directory()), ['file']);
    });

    it('reports the original error if the cleanup fails too', async () => {
      fileSystem.fail('rename', /\.tmp$/, 'ENOSPC');
      fileSystem.fail('rm', /\.tmp$/, 'EIO');
      await assert.rejects(async () => replace(path(), 'new'), { code: 'ENOSPC' });
    });

    it('deletes the temporary file of an interrupted write when it is old', async () => {
      writeFileSync(join(directory(), 'other.tmp'), '');
      fileSystem.fail('rename', /\.tmp$/, 'ENOSPC', 1);
      fileSystem.fail('rm', /\.tmp$/, 'EIO', 1);
      await assert.rejects(async () => replace(path(), 'interrupted'));
      await replace(path(), 'new');
      const names = readdirSync(directory());
      assert.equal(names.length, 3);
      for (const name of names) utimesSync(join(directory(), name), 1, 1);
      await replace(path(), 'newer');
      assert.deepEqual(readdirSync(directory()).sort(), ['file', 'other.tmp']);
    });

    it('stores one complete version after overlapping writes', async () => {
      const versions = ['a long version', 'short'];
      await Promise.all(versions.map((version) => replace(path(), version)));
      assert.ok(versions.includes(readFileSync(path(), 'utf8')));
    });
  });
}
