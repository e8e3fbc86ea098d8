/** Runs the helpers of the development scripts with Node.js for Windows. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createFolder, getWindowsPath, runNode } from './windows.ts';

const readScript = (name: string) => readFileSync(join(import.meta.dirname, '../../scripts', name));

describe('the scripts on Windows', () => {
  it('start a batch file from the PATH, with spaces in its folder and its arguments', async () => {
    const folder = createFolder({
      'shellCommand.mts': readScript('shellCommand.ts'),
      'Program Files/code.cmd': '@echo [%~1] [%~2] [%~3]\r\n',
      'start.mjs': `import { execFileSync } from 'node:child_process';
        import { shellCommand } from './shellCommand.mts';
        process.env.PATH = process.cwd() + '\\\\Program Files;' + process.env.PATH;
        execFileSync(...shellCommand('code', ['--new-window', 'C:\\\\My Shop', 'a@1'], { stdio: 'inherit' }));`,
    });
    const output = await runNode(folder, ['--experimental-strip-types', 'start.mjs']);
    assert.equal(output.trim(), '[--new-window] [C:\\My Shop] [a@1]');
  });

  it('find code.cmd on the PATH, and report a missing command without the error of the shell', async () => {
    const script = getWindowsPath(join(import.meta.dirname, '../../scripts/desktopCode.ts'));
    const folder = createFolder({
      'VS Code/code.cmd': '@echo 1.99.0\r\n',
      'start.mjs': `import { resolve } from 'node:path';
        import { pathToFileURL } from 'node:url';
        const { tryOpenDesktop } = await import(pathToFileURL(process.argv[2]));
        for (const PATH of [process.cwd(), resolve('VS Code')])
          await tryOpenDesktop({ profile: 'profile', env: { PATH }, output: process.stdout });`,
    });
    const [missing, found] = (await runNode(folder, ['start.mjs', script])).split('\n');
    assert.equal(missing, 'Using the browser instead of desktop VS Code: the "code" command was not found.');
    assert.match(found ?? '', /"code" has version 1\.99\.0/);
  });
});
