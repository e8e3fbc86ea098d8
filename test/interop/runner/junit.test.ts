/** Checks that Python's junitparser can read the output of `run --junit`. */
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { cli } from '../../conformance/eddy/terminal.ts';
import { run } from '../clients/command.ts';
import { hasPython, pythonFolder, pythonForJunit } from '../pythonEnvironment.ts';

const blocks = [
  'PRODUCER\ntopic: a\n]]> <주문> & 😀',
  'CONSUMER "passes" <&> 😀\ntopic: a\n-- @expect: true',
  'CONSUMER fails \u0001\ntopic: a\n-- @expect-none',
  'CONSUMER errs\ntopic: missing\n-- @within: 0s\n-- @expect-none',
  'CONSUMER is skipped\ntopic: a\n-- @expect: true',
];

describe('JUnit XML of a run', function () {
  this.timeout(300_000);
  const folder = mkdtempSync(join(tmpdir(), 'eddy-junit-'));
  after(() => rmSync(folder, { recursive: true, force: true }));

  it('contains every kind of result and escapes special characters', async function () {
    if (!(await hasPython())) this.skip();
    writeFileSync(join(folder, 'a.kafka'), blocks.join('\n###\n'));
    spawnSync(process.execPath, [cli, 'run', 'a.kafka', '--junit', 'a.xml'], {
      cwd: folder,
      timeout: 60_000,
    });
    const read = await run(await pythonForJunit(), [
      join(pythonFolder, 'read_junit.py'),
      join(folder, 'a.xml'),
    ]);
    const { totals, cases, texts } = JSON.parse(read);
    assert.deepEqual(totals, [4, 1, 1, 1]);
    assert.deepEqual(cases, {
      '"passes" <&> 😀': [],
      'fails \ufffd': ['Failure'],
      errs: ['Error'],
      'is skipped': ['Skipped'],
    });
    assert.match(texts[0], /value: \]\]> <주문> & 😀$/);
  });
});
