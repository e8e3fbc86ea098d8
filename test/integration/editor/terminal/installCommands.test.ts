/** Installs the `eddy` command in a temporary home folder, and runs its POSIX launcher without a PATH. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { LauncherFolder } from '../../../../src/editor/terminal/launcherFolder.ts';
import { createLauncherScripts } from '../../../../src/editor/terminal/launcherScript.ts';
import { eventually } from '../../../conformance/support.ts';
import { nodePath } from '../../../nodePath.ts';
import { env, resetUser, user } from '../../../unit/editor/fakeVscode.ts';

const { installCommands } = await import('../../../../src/editor/terminal/installCommands.ts');

const echoProgram = `
const input = require('node:fs').readFileSync(0, 'utf8');
console.log(JSON.stringify([process.argv.slice(2), input, process.env.ELECTRON_RUN_AS_NODE]));
process.exitCode = 7;`;

describe('the installed eddy command', () => {
  let home: string;
  let bin: string;

  beforeEach(function () {
    // `test/wine` covers the launcher for Windows.
    if (process.platform === 'win32') this.skip();
    home = mkdtempSync(join(tmpdir(), "홍 길동's $HOME "));
    bin = join(home, '.local', 'bin');
    resetUser();
  });
  afterEach(() => home && rmSync(home, { recursive: true }));

  function createFolder(version = '1.0', editorId = 'code'): LauncherFolder {
    const cli = join(home, `확장 ${version}.cjs`);
    writeFileSync(cli, echoProgram);
    return new LauncherFolder(bin, { runtime: process.execPath, cli, editorId });
  }

  const install = (PATH = bin) =>
    installCommands(createFolder(), { PATH, SHELL: '/bin/zsh' })['eddy.commandLine.install']();
  const uninstall = () => installCommands(createFolder())['eddy.commandLine.uninstall']();
  const run = (args: readonly string[] = [], input = '') =>
    spawnSync('eddy', args, { env: { PATH: bin }, input, encoding: 'utf8' });

  it('passes the arguments, the standard input and the exit code', async () => {
    await install();
    assert.deepEqual(user.messages, [`status: Installed the 'eddy' command in ${bin}.`]);
    const args = ['exec', '--', '{"city": "서울"}', "it's", '', '$HOME *'];
    const { status, stdout } = run(args, '부산\n');
    assert.deepEqual([status, JSON.parse(stdout)], [7, [args, '부산\n', '1']]);
  });

  it('prefers Node.js in Git Bash', async () => {
    await install();
    const target = { runtime: process.execPath, cli: join(home, '확장 1.0.cjs'), editorId: 'code' };
    for (const { name, text } of createLauncherScripts(bin, target, 'win32'))
      writeFileSync(join(bin, name), text);
    assert.deepEqual(JSON.parse(run(['a b'], 'input').stdout), [['a b'], 'input', '1']);
    symlinkSync(nodePath, join(bin, 'node.exe'));
    assert.deepEqual(JSON.parse(run(['a b'], 'input').stdout), [['a b'], 'input', null]);
  });

  it('explains a missing extension, and is repaired only by the editor that installed it', async () => {
    await install();
    rmSync(join(home, '확장 1.0.cjs'));
    await createFolder('2.0', 'other').update();
    const { status, stderr } = run();
    assert.equal(status, 127);
    assert.match(stderr, /Open VS Code with Eddy enabled .* delete .*\.local\/bin\/eddy\n$/);
    await createFolder('2.0').update();
    assert.equal(run().status, 7);
  });

  it('stays removed after an update', async () => {
    await install();
    await uninstall();
    await createFolder('2.0').update();
    assert.deepEqual(readdirSync(bin), []);
    assert.match(user.messages.at(-1) ?? '', /Removed the 'eddy' command/);
  });

  for (const kind of ['file', 'broken link'])
    it(`neither replaces nor removes another program's ${kind}`, async () => {
      mkdirSync(bin, { recursive: true });
      if (kind === 'file') writeFileSync(join(bin, 'eddy'), 'other');
      else symlinkSync('missing', join(bin, 'eddy'));
      await assert.rejects(install(), /this extension did not create it/);
      await uninstall();
      assert.deepEqual(readdirSync(bin), ['eddy']);
      if (kind === 'file') assert.equal(readFileSync(join(bin, 'eddy'), 'utf8'), 'other');
    });

  it('explains how to add the folder to the PATH', async () => {
    user.selects = 'Copy';
    await install('/missing');
    assert.match(user.messages[0] ?? '', /^warning: .* is not on your PATH\. Add this line to ~\/\.zshrc/);
    const line = 'export PATH="$PATH:$HOME/.local/bin"';
    await eventually('the copied line', async () => (await env.clipboard.readText()) === line || undefined);
  });

  it('reports another eddy that is earlier on the PATH', async () => {
    writeFileSync(join(home, 'eddy'), '');
    await install(`${home}:${bin}/`);
    assert.ok(user.messages[0]?.includes(`but shells run ${join(home, 'eddy')},`), user.messages[0]);
  });
});
