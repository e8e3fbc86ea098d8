/** Tests folder listings in which every entry looks like a symbolic link, as in OneDrive on Windows. */
import assert from 'node:assert/strict';
import { Dirent, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { mock } from 'node:test';
import { walkFiles } from '../../../src/analysis/workspace/files/walk.ts';
import { readFolder } from '../../../src/base/readFolder.ts';
import { temporaryDirectory } from '../cluster/server/storage/temporaryDirectory.ts';

describe('a folder in OneDrive', () => {
  const directory = temporaryDirectory();

  beforeEach(() => {
    mkdirSync(join(directory(), 'src'));
    writeFileSync(join(directory(), 'src', 'a.ts'), '');
    writeFileSync(join(directory(), 'b.ts'), '');
    symlinkSync(directory(), join(directory(), 'link'), 'junction');
    mock.method(Dirent.prototype, 'isSymbolicLink', () => true);
    mock.method(Dirent.prototype, 'isFile', () => false);
    mock.method(Dirent.prototype, 'isDirectory', () => false);
  });
  afterEach(() => mock.restoreAll());

  it('is listed with the real type of each entry', async () => {
    const entries = await readFolder(directory());
    assert.deepEqual(entries.map((entry) => [entry.name, entry.isFile(), entry.isDirectory()]).sort(), [
      ['b.ts', true, false],
      ['link', false, false],
      ['src', false, true],
    ]);
  });

  it('is linted, except for real links', async () => {
    const paths: string[] = [];
    for await (const path of walkFiles(directory(), ({ path }) => assert.fail(path))) paths.push(path);
    assert.deepEqual(paths, ['b.ts', 'src/a.ts']);
  });
});
