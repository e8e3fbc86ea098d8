/** Checks which checkouts each search enters, in temporary Git repositories. */
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { renameSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { listFiles } from '../../../../src/base/files/listFiles.ts';
import { isInOtherCheckout } from '../../../../src/base/files/otherCheckouts.ts';
import { runLintCommand } from '../../../../src/services/lint/command.ts';
import { searchText } from '../../../../src/services/rename/searchText.ts';
import { scannerInThisThread } from '../../../unit/analysis/workspace/analysis/installedGrammars.ts';
import { TestFolder } from '../../../unit/analysis/workspace/testFolder.ts';
import { renameIn } from '../../../unit/cli/rename/renameIn.ts';

describe('searching a folder with Git worktrees', () => {
  const folder = new TestFolder();
  before(function () {
    if (spawnSync('git', ['--version']).status !== 0) this.skip();
  });
  beforeEach(() => {
    folder.create();
    folder.write({ 'shop/app.js': 'orders' });
    git('init shop');
    git('-C shop add .');
    git('-C shop -c user.name=a -c user.email=a@localhost commit -m a');
    git('-C shop worktree add trees/fix/a');
  });
  afterEach(() => folder.remove());

  function git(command: string): void {
    const env = { ...process.env, GIT_CONFIG_GLOBAL: '/dev/null', GIT_CONFIG_NOSYSTEM: '1' };
    execFileSync('git', command.split(' '), { cwd: folder.root, env, stdio: 'pipe' });
  }

  async function assertSearched(name: string, expected: readonly string[]): Promise<void> {
    const root = join(folder.root, name);
    const { texts, unsearched } = await searchText([root], ['orders']);
    assert.deepEqual(unsearched, []);
    for (const paths of [texts.map(({ path }) => path), listFiles(root, { maxFolders: 100 })]) {
      const folders = paths
        .filter((path) => path.endsWith('app.js'))
        .map((path) => dirname(relative(root, resolve(root, path))).replaceAll(sep, '/'));
      assert.deepEqual(folders.sort(), expected);
    }
  }

  it('skips an inner worktree, whether or not Git ignores it', async () => {
    await assertSearched('shop', ['.']);
    folder.write({ 'shop/.gitignore': 'trees\n' });
    await assertSearched('shop', ['.']);
  });

  it('skips it if the repository has another path, as in a container', async () => {
    renameSync(join(folder.root, 'shop'), join(folder.root, 'mounted'));
    await assertSearched('mounted', ['.']);
  });

  it('skips it below the folder of a service, and inside another worktree', async () => {
    folder.write({ 'shop/trees/app.js': 'orders' });
    git('-C shop worktree add trees/fix/a/b');
    await assertSearched('shop/trees', ['.']);
    await assertSearched('shop/trees/fix/a', ['.']);
  });

  it('enters submodules, clones, and worktrees of other repositories', async () => {
    git('clone shop shop/clone');
    git('-C shop/clone worktree add ../a');
    git('-C shop -c protocol.file.allow=always submodule add ./clone worktrees/a');
    await assertSearched('shop', ['.', 'a', 'clone', 'worktrees/a']);
  });

  it('enters the worktrees of a folder that holds nothing else', async () => {
    await assertSearched('shop/trees', ['fix/a']);
  });

  for (const gitFolder of ['.bare', '.git']) {
    it(`enters the worktrees of a bare repository in ${gitFolder}, also after a sparse checkout`, async () => {
      git(`clone --bare shop all/${gitFolder}`);
      if (gitFolder !== '.git') folder.write({ 'all/.git': `gitdir: ${gitFolder}\n` });
      folder.write({ 'all/notes.md': '' });
      git('-C all worktree add b');
      await assertSearched('all', ['b']);
      git('-C all/b sparse-checkout set src');
      await assertSearched('all', ['b']);
    });
  }

  it('skips an inner worktree of an ordinary repository after a sparse checkout', async () => {
    git('-C shop/trees/fix/a sparse-checkout set src');
    git('-C shop sparse-checkout set src');
    await assertSearched('shop', ['.']);
  });

  it('reports the skipped worktrees if lint or rename reads no file', async () => {
    const root = join(folder.root, 'shop');
    const lint = async (): Promise<string> => {
      const notes: string[] = [];
      const output = {
        terminal: undefined,
        writeOutput() {},
        writeError: (text: string) => notes.push(text),
      };
      assert.equal(await runLintCommand([root], scannerInThisThread, '1.2.3', output), 0);
      return notes.join('');
    };
    assert.equal(await lint(), '');
    git('-C shop rm app.js');
    assert.match(await lint(), /^eddy: no file was read.*worktree.*trees.fix.a/);
    assert.match((await renameIn(root, ['--all'])).notes.join(), /no file was read.*trees.fix.a/);
  });

  it('assigns a file to its worktree only if that is the opened folder', () => {
    const file = join(folder.root, 'shop/trees/fix/a/app.js');
    assert.equal(isInOtherCheckout(join(folder.root, 'shop'), file), true);
    assert.equal(isInOtherCheckout(dirname(file), file), false);
  });
});
