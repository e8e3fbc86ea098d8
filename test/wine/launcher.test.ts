/** Runs the extension's launcher for cmd, with Node.js for Windows in place of the editor's runtime. */
import assert from 'node:assert/strict';
import { renameSync, rmSync, writeFileSync } from 'node:fs';
import { join, win32 } from 'node:path';
import { createLauncherScripts } from '../../src/editor/terminal/launcherScript.ts';
import { cliPath, createFolder, runEddy, runNode, startBroker, startNode } from './windows.ts';

const files = {
  'bin/.keep': '',
  'Code (x86) & more/echo.cjs': `
const input = require('node:fs').readFileSync(0, 'utf8');
console.log(JSON.stringify([process.argv.slice(2), input, process.env.ELECTRON_RUN_AS_NODE ?? null]));
process.exitCode = 7;`,
  // A process that has not started or was killed has the status null, which `process.exitCode` treats as 0.
  'runToExit.cjs': `
module.exports = (...args) => {
  const result = require('node:child_process').spawnSync(...args);
  if (result.error) throw result.error;
  if (result.status === null) throw new Error(args[0] + ' was ended by ' + result.signal);
  return result;
};`,
  'shell.cjs': `
process.env.PATH = require('node:path').resolve('bin') + ';' + process.env.SystemRoot + '\\\\system32';
const line = require('node:fs').readFileSync('line.txt', 'utf8');
process.exitCode = require('./runToExit.cjs')(line, { shell: true, stdio: 'inherit' }).status;`,
  'new.cjs': `require('node:tls').getCACertificates ??= () => [];`,
  'old.cjs': `delete require('node:tls').getCACertificates;`,
  'electron.cjs': `process.versions.electron = '35.0.0';`,
  'codePage.cjs': `require('./runToExit.cjs')('chcp.com', { stdio: 'inherit' }); process.exitCode = 7;`,
  // `windowsHide` gives the shell a console of its own.
  'console.cjs': `
const { stdout, stderr } = require('./runToExit.cjs')('pages.cmd', { shell: true, windowsHide: true });
process.stdout.write(stdout + stderr);`,
  'pages.cmd':
    '@echo off\r\nset PATH=%SystemRoot%\\system32\r\nchcp 850 >nul\r\ncmd /c bin\\eddy\r\necho %errorlevel%\r\nchcp\r\n',
  // Electron opens the console only for writing, so Node.js does not detect a terminal.
  'writeOnlyConsole.cjs': `
const { openSync, writeSync } = require('node:fs');
const runToExit = require('./runToExit.cjs');
const [step, ...args] = process.argv.slice(2);
const { status, stderr } = step === 'start'
  ? runToExit(process.execPath, [__filename, 'run', ...args], { windowsHide: true })
  : runToExit(process.execPath, args, { stdio: ['ignore', openSync('//./CONOUT$', 1), 'inherit'] });
if (stderr) writeSync(1, stderr);
process.exitCode = status;`,
  'copyOutput.cjs': `process.stdout.write = (...args) => process.stderr.write(...args);`,
};
const echoPath = 'Code (x86) & more\\echo.cjs';

/** Writes the launcher, and returns a function that runs a command line in cmd. */
async function install(cli: string) {
  const folder = createFolder(files);
  const paths = await runNode(folder, ['-p', 'JSON.stringify([process.cwd(), process.execPath])']);
  const [cwd, runtime] = JSON.parse(paths);
  const target = { runtime, cli: win32.join(cwd, cli), editorId: 'code' };
  for (const { name, text } of createLauncherScripts(win32.join(cwd, 'bin'), target, 'win32'))
    writeFileSync(join(folder, 'bin', name), text);
  const run = (line: string, input = '') => {
    writeFileSync(join(folder, 'line.txt'), line);
    return startNode(folder, ['shell.cjs'], input).exited;
  };
  return { folder, runtime, run };
}

describe('the shell of these tests', () => {
  it('fails if cmd cannot start', async () => {
    const folder = createFolder({
      ...files,
      'line.txt': 'exit 0',
      'missingShell.cjs': `process.env.ComSpec = 'missing.exe';`,
    });
    const { code, stderr } = await startNode(folder, ['-r', './missingShell.cjs', 'shell.cjs']).exited;
    assert.equal(code, 1, stderr);
    assert.match(stderr, /missing\.exe ENOENT/);
  });
});

describe('the launcher for cmd', () => {
  it('passes the arguments, the standard input and the exit code', async () => {
    const { run } = await install(echoPath);
    const { code, stdout, stderr } = await run('eddy -- "{""city"": ""서울""}" "a & (b)" ""', '부산\n');
    assert.equal(code, 7, stdout + stderr);
    assert.deepEqual(JSON.parse(stdout), [['--', '{"city": "서울"}', 'a & (b)', ''], '부산\n', '1']);
  });

  it('runs "eddy exec", whose program does not inherit ELECTRON_RUN_AS_NODE', async () => {
    const { runtime, run } = await install(cliPath);
    const { code, stdout, stderr } = await run(`eddy exec --brokers 1 -- "${runtime}" "${echoPath}"`);
    assert.equal(code, 7, stdout + stderr);
    assert.deepEqual(JSON.parse(stdout), [[], '', null]);
  });

  it('finds an extension whose Korean path is not shared with the launcher', async function () {
    // Wine's cmd ignores `chcp` when it decodes a script.
    if (process.env.EDDY_WINDOWS_NODE !== undefined) this.skip();
    const { folder, run } = await install('프로그램\\echo.cjs');
    renameSync(join(folder, 'Code (x86) & more'), join(folder, '프로그램'));
    const { code, stdout, stderr } = await run('eddy topics', 'input');
    assert.equal(code, 7, stdout + stderr);
    assert.deepEqual(JSON.parse(stdout), [['topics'], 'input', '1']);
  });

  it('prefers Node.js on the PATH, unless it is too old', async () => {
    const { runtime, run } = await install(echoPath);
    for (const [preload, runAsNode] of [
      ['new', null],
      ['old', '1'],
    ]) {
      const setup = `set "PATH=%PATH%;${win32.dirname(runtime)}"& set "NODE_OPTIONS=-r ./${preload}.cjs"`;
      const { code, stdout, stderr } = await run(`${setup}& eddy "a & (b)"`, '부산');
      assert.equal(code, 7, stdout + stderr);
      assert.deepEqual(JSON.parse(stdout), [['a & (b)'], '부산', runAsNode]);
    }
  });

  it("uses UTF-8 on the editor's runtime, and then restores the code page", async () => {
    const { folder } = await install('codePage.cjs');
    const output = await runNode(folder, ['console.cjs']);
    assert.deepEqual(output.match(/\d+/g), ['65001', '7', '850'], output);
  });

  it('explains a missing extension', async () => {
    const { folder, run } = await install(echoPath);
    rmSync(join(folder, 'Code (x86) & more'), { recursive: true });
    const { code, stdout, stderr } = await run('eddy topics');
    assert.deepEqual([code, stdout], [127, '']);
    assert.match(stderr, /^eddy: .* Open VS Code with Eddy enabled/);
  });
});

describe("the command line on the editor's runtime", () => {
  const eddy = 'set "NODE_OPTIONS=-r ./electron.cjs"& eddy';
  const value = 'red\x1b[31m';
  let shell: Awaited<ReturnType<typeof install>>;
  let broker: Awaited<ReturnType<typeof startBroker>>;

  before(async () => {
    shell = await install(cliPath);
    broker = await startBroker(shell.folder, '--brokers', '1');
    writeFileSync(join(shell.folder, 'notes.txt'), value);
    await runEddy(shell.folder, 'publish', 'notes', 'notes.txt', '--format=text', broker.servers);
  });
  after(() => broker?.kill());

  it('explains that prompts and typed messages need Node.js', async () => {
    for (const [command, expectedCode] of Object.entries({ 'publish notes': 0, 'topic delete notes': 2 })) {
      const { code, stderr } = await shell.run(`${eddy} ${command} ${broker.servers} <nul`);
      assert.equal(code, expectedCode, stderr);
      assert.match(stderr, /Node\.js 22\.15 or later/);
    }
  });

  it('publishes redirected input', async () => {
    const result = await shell.run(`${eddy} publish notes --format=text ${broker.servers} <notes.txt`);
    assert.deepEqual(result, { code: 0, stdout: '1 message sent to notes\n', stderr: '' });
  });

  it('reads and writes pipes without a change', async () => {
    const script = `
      const run = (args, input) => require('node:child_process').execFileSync(
        process.execPath, ['-r', './electron.cjs', process.argv[1], ...args, process.argv[2]], { input });
      run(['publish', 'piped', '--format=text'], require('node:fs').readFileSync('notes.txt'));
      process.stdout.write(run(['read', 'piped', '--format=csv']));`;
    const output = await runNode(shell.folder, ['-e', script, '--', cliPath, broker.servers]);
    assert.ok(output.includes(value), output);
  });

  it('escapes control characters on the console', async () => {
    const read = [cliPath, 'read', 'notes', '--format=csv', broker.servers];
    const args = ['writeOnlyConsole.cjs', 'start', '-r', './electron.cjs', '-r', './copyOutput.cjs', ...read];
    assert.match(await runNode(shell.folder, args), /red\\u001b\[31m/);
  });
});
