/** Runs the helpers of the development scripts with Node.js for Windows. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createFolder, runNode, startNode } from './windows.ts';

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

  it('explain what to do if Node.js cannot run TypeScript', async () => {
    const folder = createFolder({ 'checkNode.mjs': readScript('checkNode.mjs') });
    const { code, stderr } = await startNode(folder, ['--no-experimental-strip-types', 'checkNode.mjs'])
      .exited;
    assert.match(stderr, /cannot run on Node\.js \d+[\s\S]*Run "npm ci"/);
    assert.equal(code, 1);
  });
});
