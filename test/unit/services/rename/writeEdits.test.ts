/** Tests that a failed rename leaves all files as they were. */
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { mock } from 'node:test';
import type { RenameEdit } from '../../../../src/services/rename/renamePlan.ts';
import { writeEdits } from '../../../../src/services/rename/writeEdits.ts';
import { TestFolder } from '../../analysis/workspace/testFolder.ts';

describe('writing the edits of a rename', () => {
  const folder = new TestFolder();
  const paths = ['a', 'b'];
  const readAll = (): string[] => paths.map((path) => fs.readFileSync(join(folder.root, path), 'utf8'));
  const toEdit = (path: string): RenameEdit => ({
    file: { root: folder.root, path, text: 'old', isIgnored: false },
    offset: 0,
    line: 0,
    column: 0,
    oldName: 'old',
    newName: 'longer',
  });
  beforeEach(() => folder.create());
  afterEach(() => folder.remove());

  it('writes nothing if a file has changed since the search', () => {
    folder.write({ a: 'old', b: 'old, edited' });
    assert.throws(() => writeEdits(paths.map(toEdit)), /cannot change b: it has changed/);
    assert.deepEqual(readAll(), ['old', 'old, edited']);
  });

  it('edits the right occurrence after invalid bytes', () => {
    const bytes = Buffer.from('\xEF\xBB\xBF\xF0\x9F\x98old old', 'latin1');
    const path = join(folder.root, 'a');
    fs.writeFileSync(path, bytes);
    const edit = toEdit('a');
    const file = { ...edit.file, text: '\uFFFD\uFFFD\uFFFDold old' };
    writeEdits([{ ...edit, file, offset: 7, column: 7 }]);
    assert.equal(fs.readFileSync(path, 'latin1'), `${bytes.toString('latin1', 0, 10)}${edit.newName}`);
  });

  it('names a file that it cannot restore', () => {
    folder.write({ a: 'old', b: 'old' });
    const truncate = mock.method(fs, 'ftruncateSync', () => assert.fail('I/O error'));
    syncBuiltinESMExports();
    try {
      assert.throws(() => writeEdits(paths.map(toEdit)), /could not be restored: a$/);
    } finally {
      truncate.mock.restore();
      syncBuiltinESMExports();
    }
  });

  it('restores all files if the second write fails halfway', () => {
    folder.write({ a: 'old', b: 'old' });
    const truncate = mock.method(fs, 'ftruncateSync');
    truncate.mock.mockImplementationOnce(() => assert.fail('I/O error'), 1);
    syncBuiltinESMExports();
    try {
      assert.throws(() => writeEdits(paths.map(toEdit)), /cannot change b: I\/O error. No file was changed/);
    } finally {
      truncate.mock.restore();
      syncBuiltinESMExports();
    }
    assert.deepEqual(readAll(), ['old', 'old']);
  });
});
