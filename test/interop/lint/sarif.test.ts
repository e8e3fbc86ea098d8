/**
 * Validates the output of `lint --format sarif` with Microsoft's SARIF Multitool, which checks the 2.1.0
 * schema and additional rules.
 */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { cli } from '../../conformance/eddy/terminal.ts';
import { projects } from '../../corpus/projects.ts';
import { run } from '../clients/command.ts';

const validator = ['--yes', '@microsoft/sarif-multitool@5.7.0'];

describe("the linter's SARIF output", function () {
  this.timeout(300_000);
  const folder = mkdtempSync(join(tmpdir(), 'eddy-sarif-'));
  after(() => rmSync(folder, { recursive: true, force: true }));

  before('skip unless the validator is available', async function () {
    const versionCheck = run('npx', [...validator, 'version'], { timeoutMs: 200_000 });
    const isAvailable = await versionCheck.then(
      () => true,
      () => false,
    );
    if (!isAvailable) this.skip();
  });

  it('is valid for the whole corpus', async () => {
    for (const { name, files } of projects()) {
      for (const [path, text] of Object.entries(files)) {
        const file = join(folder, 'corpus', name, path);
        mkdirSync(dirname(file), { recursive: true });
        writeFileSync(file, text);
      }
    }
    const { stdout } = spawnSync(
      process.execPath,
      [cli, 'lint', '--format', 'sarif', '--all', join(folder, 'corpus')],
      { encoding: 'utf8', maxBuffer: 64 * 1024 * 1024 },
    );
    const file = join(folder, 'corpus.sarif');
    writeFileSync(file, stdout);
    const output = await run('npx', [...validator, 'validate', file], { timeoutMs: 200_000 });
    assert.match(output, /Analysis completed successfully/);
    assert.doesNotMatch(output, /: error /);
  });
});
