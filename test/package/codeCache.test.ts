/** Tests that the built command line saves its code cache, however a successful command ends. */
// @slow

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryDirectory } from '../unit/cluster/server/storage/temporaryDirectory.ts';
import { cliPath } from './mcpClient.ts';

describe('code cache of the command line', () => {
  const directory = temporaryDirectory();

  /** Runs a command whose input has ended and whose output is a closed pipe. */
  async function run(...args: readonly string[]) {
    const child = spawn(process.execPath, [cliPath, ...args], {
      cwd: directory(),
      env: { ...process.env, XDG_CACHE_HOME: directory(), NODE_DISABLE_COMPILE_CACHE: undefined },
      stdio: ['ignore', 'pipe', 'ignore'],
    });
    child.stdout.destroy();
    const [exitCode] = await once(child, 'exit');
    const folder = join(directory(), 'eddy', 'code');
    const files = existsSync(folder) ? readdirSync(folder) : [];
    return { exitCode, entries: files.map((file) => file.split('-')[0]) };
  }

  it('is saved when the client of "mcp" disconnects', async () => {
    assert.deepEqual(await run('mcp'), { exitCode: 0, entries: ['mcp'] });
  });

  it('is saved when the next program in a pipeline closes the pipe', async () => {
    assert.deepEqual(await run('completion', 'bash'), { exitCode: 0, entries: ['completion'] });
  });

  it('is not saved after a usage error, because little of the command has run', async () => {
    assert.deepEqual(await run('mcp', '--unknown'), { exitCode: 2, entries: [] });
  });
});
