/** Tests which files the linter visits, and which ones it reports as skipped. */
import assert from 'node:assert/strict';
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { type SkippedFile, walkFiles } from '../../../../../src/analysis/workspace/files/walk.ts';
import { requireFeature } from '../../../../requireFeature.ts';
import { TestFolder, whileUnreadable } from '../testFolder.ts';

describe('walkFiles', () => {
  const folder = new TestFolder();
  beforeEach(() => folder.create());
  afterEach(() => folder.remove());

  async function walk(
    subfolder = '',
  ): Promise<{ readonly paths: readonly string[]; readonly skipped: SkippedFile[] }> {
    const skipped: SkippedFile[] = [];
    const paths: string[] = [];
    const files = walkFiles(join(folder.root, subfolder), (file) => skipped.push(file));
    for await (const path of files) paths.push(path);
    return { paths, skipped };
  }

  it('yields files in a deterministic order, folder by folder', async () => {
    folder.write({ 'b/z.ts': '', 'b/a.ts': '', 'a/b/c.ts': '', 'a.ts': '', '.env': '' });
    const { paths, skipped } = await walk();
    assert.deepEqual(paths, ['.env', 'a.ts', 'a/b/c.ts', 'b/a.ts', 'b/z.ts']);
    assert.deepEqual(skipped, []);
  });

  it('applies .gitignore files, with the nearest taking precedence', async () => {
    folder.write({
      '.gitignore': '*.log\n/build/\n!keep.log\n# a comment\n',
      'a.log': '',
      'keep.log': '',
      'build/a.ts': '',
      'src/build/a.ts': '',
      'src/.gitignore': 'generated/\n!b.log\n',
      'src/generated/a.ts': '',
      'src/b.log': '',
      'other/generated/a.ts': '',
    });
    assert.deepEqual((await walk()).paths, [
      '.gitignore',
      'keep.log',
      'other/generated/a.ts',
      'src/.gitignore',
      'src/b.log',
      'src/build/a.ts',
    ]);
  });

  it('gives .ignore precedence over .gitignore in the same folder', async () => {
    folder.write({ '.gitignore': 'a.ts', '.ignore': '!a.ts\nb.ts', 'a.ts': '', 'b.ts': '' });
    assert.deepEqual((await walk()).paths, ['.gitignore', '.ignore', 'a.ts']);
  });

  it('reads an ignore file in UTF-16, as PowerShell writes it', async () => {
    const rules = Buffer.from('\uFEFFa.ts\r\nb.ts\r\n', 'utf16le');
    folder.write({ '.gitignore': rules, 'a.ts': '', 'b.ts': '' });
    assert.deepEqual((await walk()).paths, ['.gitignore']);
  });

  it('matches case-sensitively, as Git does', async () => {
    folder.write({ '.gitignore': 'Out/', 'out/a.ts': '', 'Out2/a.ts': '' });
    assert.deepEqual((await walk()).paths, ['.gitignore', 'Out2/a.ts', 'out/a.ts']);
  });

  it('applies info/exclude and the ignore files of parent folders in the repository', async () => {
    folder.write({
      '.git/info/exclude': 'secret.ts\n',
      '.gitignore': 'target/\n/service/api/gen.ts\n',
      'service/.gitignore': 'tmp/\n',
      'service/api/target/a.ts': '',
      'service/api/tmp/a.ts': '',
      'service/api/gen.ts': '',
      'service/api/secret.ts': '',
      'service/api/a.ts': '',
      'secret.ts': '',
    });
    assert.deepEqual((await walk('service/api')).paths, ['a.ts']);
    assert.deepEqual((await walk()).paths, ['.gitignore', 'service/.gitignore', 'service/api/a.ts']);
  });

  it('does not apply ignore files above the repository', async () => {
    folder.write({ '.gitignore': '*.ts', 'repository/.git/HEAD': '', 'repository/a.ts': '' });
    assert.deepEqual((await walk('repository')).paths, ['a.ts']);
  });

  it('walks an ignored folder that is requested explicitly', async () => {
    folder.write({ '.git/HEAD': '', '.gitignore': 'build/', 'build/deep/a.ts': '' });
    assert.deepEqual((await walk('build')).paths, ['deep/a.ts']);
    assert.deepEqual((await walk('build/deep')).paths, ['a.ts']);
  });

  it('reports vendored folders as skipped, and skips .git silently', async () => {
    folder.write({ 'node_modules/a/a.ts': '', 'go/vendor/a.go': '', '.git/hooks/a.py': '', 'a.ts': '' });
    const { paths, skipped } = await walk();
    assert.deepEqual(paths, ['a.ts']);
    assert.deepEqual(skipped, [
      { path: 'node_modules', reason: 'vendored' },
      { path: 'go/vendor', reason: 'vendored' },
    ]);
  });

  it('does not follow symbolic links, which could form a cycle', async function () {
    requireFeature(this, 'folderLinks');
    folder.write({ 'a/a.ts': '' });
    symlinkSync(folder.root, join(folder.root, 'a', 'again'), 'junction');
    assert.deepEqual((await walk()).paths, ['a/a.ts']);
  });

  it('reports an unreadable folder and continues', async function () {
    requireFeature(this, 'fileModes');
    folder.write({ 'closed/a.ts': '', 'open/a.ts': '' });
    const { paths, skipped } = await whileUnreadable(join(folder.root, 'closed'), () => walk());
    assert.deepEqual(paths, ['open/a.ts']);
    assert.deepEqual(
      skipped.map(({ path, reason }) => [path, reason]),
      [['closed', 'unreadable']],
    );
  });

  it('reports a missing folder as unreadable', async () => {
    const { paths, skipped } = await walk('nowhere');
    assert.deepEqual([paths, skipped[0]?.reason], [[], 'unreadable']);
  });
});
