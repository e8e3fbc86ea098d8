/** Tests folder listings in which every entry looks like a symbolic link, as in OneDrive on Windows. */
import assert from 'node:assert/strict';
import { Dirent, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { mock } from 'node:test';
import { walkFiles } from '../../../../src/analysis/workspace/files/walk.ts';
import { readFolder } from '../../../../src/base/files/readFolder.ts';
import { requireFeature } from '../../../requireFeature.ts';
import { temporaryDirectory } from '../../cluster/server/storage/temporaryDirectory.ts';

describe('a folder in OneDrive', () => {
  const directory = temporaryDirectory();

  beforeEach(() => {
    mkdirSync(join(directory(), 'src'));
    writeFileSync(join(directory(), 'src', 'a.ts'), '');
    writeFileSync(join(directory(), 'b.ts'), '');
    mock.method(Dirent.prototype, 'isSymbolicLink', () => true);
    mock.method(Dirent.prototype, 'isFile', () => false);
    mock.method(Dirent.prototype, 'isDirectory', () => false);
  });
  afterEach(() => mock.restoreAll());

  it('is listed with the real type of each entry', async () => {
    assert.deepEqual(await listTypes(), [
      ['b.ts', true, false],
      ['src', false, true],
    ]);
  });

  it('is linted', async () => {
    assert.deepEqual(await listLintedFiles(), ['b.ts', 'src/a.ts']);
  });

  it('still has its real links, which are not linted', async function () {
    requireFeature(this, 'folderLinks');
    symlinkSync(directory(), join(directory(), 'link'), 'junction');
    assert.deepEqual((await listTypes())[1], ['link', false, false]);
    assert.deepEqual(await listLintedFiles(), ['b.ts', 'src/a.ts']);
  });

  async function listTypes(): Promise<readonly unknown[]> {
    const entries = await readFolder(directory());
    return entries.map((entry) => [entry.name, entry.isFile(), entry.isDirectory()]).sort();
  }

  async function listLintedFiles(): Promise<readonly string[]> {
    const paths: string[] = [];
    for await (const path of walkFiles(directory(), ({ path }) => assert.fail(path))) paths.push(path);
    return paths;
  }
});
