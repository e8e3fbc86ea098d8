/** Checks that the linter sees the same files as `git ls-files`, in small temporary repositories. */
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { renameSync } from 'node:fs';
import { join } from 'node:path';
import * as fastCheck from 'fast-check';
import { walkFiles } from '../../../../src/analysis/workspace/files/walk.ts';
import { TestFolder } from '../../../unit/analysis/workspace/testFolder.ts';

const env = {
  ...process.env,
  GIT_CONFIG_GLOBAL: '/dev/null',
  GIT_CONFIG_NOSYSTEM: '1',
  GIT_AUTHOR_NAME: 'a',
  GIT_AUTHOR_EMAIL: 'a@localhost',
  GIT_COMMITTER_NAME: 'a',
  GIT_COMMITTER_EMAIL: 'a@localhost',
};

describe('walkFiles compared with Git', () => {
  const folder = new TestFolder();
  before(function () {
    if (spawnSync('git', ['--version']).status !== 0) this.skip();
  });
  beforeEach(() => {
    folder.create();
    git('init', '--quiet', '--initial-branch=main');
  });
  afterEach(() => folder.remove());

  function git(...args: readonly string[]): string {
    return execFileSync('git', args, {
      cwd: folder.root,
      env,
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'ignore'],
    });
  }

  /** Returns the tracked files and the untracked files that are not ignored. */
  function listWithGit(subfolder = '.'): readonly string[] {
    const listed = git('-C', subfolder, 'ls-files', '-z', '--cached', '--others', '--exclude-standard');
    return [...new Set(listed.split('\0'))].filter((path) => path !== '').sort();
  }

  async function listWithWalk(subfolder = '.'): Promise<readonly string[]> {
    const paths: string[] = [];
    for await (const path of walkFiles(join(folder.root, subfolder), () => undefined)) paths.push(path);
    return paths.sort();
  }

  it('includes a folder that a nested .gitignore re-includes', async () => {
    folder.write({
      '.gitignore': 'build\n*.log\n',
      'build/a.ts': '',
      'src/.gitignore': '!build\n',
      'src/build/a.ts': '',
      'src/build/a.log': '',
      'src/build/build/a.ts': '',
    });
    assert.deepEqual(await listWithWalk(), listWithGit());
    assert.ok((await listWithWalk()).includes('src/build/a.ts'));
    assert.deepEqual(await listWithWalk('src/build'), listWithGit('src/build'));
  });

  it('does not re-include a file in an ignored folder', async () => {
    folder.write({ '.gitignore': 'build/\n!build/a.ts\n', 'build/a.ts': '', 'build/.gitignore': '!a.ts\n' });
    assert.deepEqual(await listWithWalk(), listWithGit());
    assert.deepEqual(await listWithWalk(), ['.gitignore']);
  });

  for (const version of ['2', '3', '4']) {
    it(`includes tracked files that match an ignore rule, with index version ${version}`, async () => {
      const names = ['a', 'ab', 'abc', 'abcd', 'abcde', 'abcdef', 'abcdefg', 'Ünï', 'x'.repeat(200)];
      const files = names.flatMap((name) => [`examples/${name}.tf`, `examples/${name}/deep/main.tf`]);
      folder.write(Object.fromEntries(files.map((file) => [file, ''])));
      git('add', '.');
      // Git writes version 3 only if an entry has extended flags.
      if (version === '3') git('update-index', '--skip-worktree', 'examples/ab.tf');
      else git('update-index', '--index-version', version);
      folder.write({
        '.gitignore': '/examples/*\n!/examples/main.tf\n',
        'examples/new.tf': '',
        'examples/a/new.tf': '',
      });
      assert.deepEqual(await listWithWalk(), listWithGit());
      assert.equal((await listWithWalk()).length, files.length + 1);
      folder.write({ '.ignore': 'examples/ab*\n' });
      assert.ok(!(await listWithWalk()).includes('examples/ab.tf'), '.ignore also excludes tracked files');
    });
  }

  it('applies info/exclude, also in a linked worktree', async () => {
    folder.write({ 'main/a.ts': '', 'main/secret.ts': '', 'main/kept.tf': '' });
    git('init', '--quiet', 'main');
    git('-C', 'main', 'add', 'a.ts', 'kept.tf');
    git('-C', 'main', 'commit', '--quiet', '-m', 'a');
    git('-C', 'main', 'worktree', 'add', '--quiet', '../linked');
    folder.write({
      'main/.git/info/exclude': 'secret.ts\n*.tf\n',
      'linked/secret.ts': '',
      'linked/new.tf': '',
    });
    assert.deepEqual(await listWithWalk('linked'), ['a.ts', 'kept.tf']);
    assert.deepEqual(await listWithWalk('linked'), listWithGit('linked'));
    assert.deepEqual(await listWithWalk('main'), listWithGit('main'));
  });

  it('falls back to the ignore rules if the index is corrupt', async () => {
    folder.write({ 'a.ts': '', 'b.ts': '' });
    git('add', '.');
    folder.write({ '.gitignore': 'b.ts\n' });
    renameSync(join(folder.root, 'a.ts'), join(folder.root, '.git', 'index'));
    folder.write({ 'a.ts': '', '.git/index': 'DIRC\0\0\0\u0002\0\0\0\u0009damaged' });
    assert.deepEqual(await listWithWalk(), ['.gitignore', 'a.ts']);
  });

  it('lists the same files for random patterns', async () => {
    const name = fastCheck.constantFrom('a', 'b', 'ab', 'B');
    const part = fastCheck.oneof(name, fastCheck.constantFrom('*', '**', 'a*', '?', '[ab]', '*b'));
    const pattern = fastCheck
      .tuple(
        fastCheck.constantFrom('', '', '!'),
        fastCheck.constantFrom('', '/'),
        fastCheck.array(part, { minLength: 1, maxLength: 3 }),
        fastCheck.constantFrom('', '', '/'),
      )
      .map(([not, start, parts, end]) => `${not}${start}${parts.join('/')}${end}`);
    const patterns = fastCheck.array(pattern, { maxLength: 4 }).map((lines) => `${lines.join('\n')}\n`);
    const names = ['a', 'b', 'ab', 'B'];
    const folders = ['', ...names.map((entry) => `${entry}/`), 'a/b/', 'a/ab/', 'b/a/', 'b/B/'];
    const files = folders.flatMap((path) => names.map((entry) => `${path}${entry}.x`));
    const plain = folders.map((path) => `${path}x`);
    folder.write(Object.fromEntries([...files, ...plain].map((file) => [file, ''])));
    git('add', 'a/b', 'b/B/x');
    await fastCheck.assert(
      fastCheck.property(patterns, patterns, patterns, async (top, a, b) => {
        folder.write({ '.gitignore': top, 'a/.gitignore': a, 'b/.gitignore': b });
        assert.deepEqual(await listWithWalk(), listWithGit());
        // Skips an ignored folder, because the linter scans it when it is requested explicitly.
        const checkIgnore = spawnSync('git', ['check-ignore', '--no-index', '-q', 'b'], {
          cwd: folder.root,
          env,
        });
        if (checkIgnore.status === 1) assert.deepEqual(await listWithWalk('b'), listWithGit('b'));
      }),
      { numRuns: 20 },
    );
  });
});
