/** Tests that runs and seed files report a created topic whose name resembles an existing one. */
// @slow

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryDirectory } from '../unit/cluster/server/storage/temporaryDirectory.ts';
import { cliPath } from './mcpClient.ts';

const warning = 'Warning: The topic "ordres" did not exist, and was created. Did you mean "orders"?';

describe('a .kafka file that publishes to a misspelt topic', () => {
  const directory = temporaryDirectory();

  /** Returns the lines of the output that contain a warning. */
  function listWarnings(seed: readonly string[], ...args: readonly string[]): readonly string[] {
    const cwd = directory();
    const blocks = ['orders', 'payments', 'ordres', 'ordres'].map(
      (topic) => `PRODUCER\ntopic: ${topic}\nx\n`,
    );
    mkdirSync(join(cwd, '.eddy'));
    writeFileSync(join(cwd, '.eddy/cluster.json'), JSON.stringify({ brokers: 1, seed }));
    writeFileSync(join(cwd, 'a.kafka'), blocks.join('###\n'));
    const { status, stdout, stderr } = spawnSync(process.execPath, [cliPath, ...args], {
      cwd,
      encoding: 'utf8',
      timeout: 60_000,
    });
    assert.equal(status, 0, stderr);
    return `${stdout}${stderr}`.match(/(a\.kafka:\d+: )?Warning.*/g) ?? [];
  }

  it('gets one warning in run', () => {
    assert.deepEqual(listWarnings([], 'exec', '--', process.execPath, cliPath, 'run', 'a.kafka'), [warning]);
  });

  it('gets one warning as a seed file', () => {
    const warnings = listWarnings(['a.kafka'], 'broker', '--port', '0', '--stop-with-stdin');
    assert.deepEqual(warnings, [`a.kafka:9: ${warning}`]);
  });
});
