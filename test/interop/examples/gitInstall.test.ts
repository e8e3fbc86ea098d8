/** Installs Eddy from its Git repository with npm, which builds it. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { run } from '../clients/command.ts';

const root = join(import.meta.dirname, '..', '..', '..');
const timeoutMs = 500_000;

describe('npm install with a Git URL', function () {
  this.timeout(2 * timeoutMs);
  let folder = '';
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'eddy-install-'));
  });
  afterEach(() => rmSync(folder, { recursive: true, force: true }));

  const runInFolder = (command: string, ...args: readonly string[]): Promise<string> =>
    run(command, args, { cwd: folder, timeoutMs });

  it('installs Eddy from its repository into an empty folder, without the large tools', async () => {
    writeFileSync(join(folder, 'package.json'), '{}');
    const cache = `--cache=${join(folder, 'cache')}`;
    const options = ['--save-dev', '--allow-git=root', '--no-audit', '--no-fund', '--silent'];
    await runInFolder('npm', 'install', cache, ...options, `git+file://${root}`);
    const downloads = await runInFolder('npm', 'cache', 'ls', cache);
    assert.match(downloads, /esbuild/);
    assert.doesNotMatch(downloads, /chromium|vsce|biome/);
    assert.match(await runInFolder('node_modules/.bin/eddy', '--version'), /^\d+\.\d+\.\d+/);
    writeFileSync(join(folder, 'orders.kafka'), 'PRODUCER\ntopic: orders.v1\n\nthree apples\n');
    assert.match(
      await runInFolder('node_modules/.bin/eddy', 'lint', '--all', '--fail-on', 'error', 'orders.kafka'),
      /orders\.v1/,
    );
  });
});
