/** Tests that the skips of a real mocha process reach the summary. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Job } from '../runner/suites.ts';
import { TestRun } from '../runner/testRun.ts';

const source = `
describe('a missing compiler', () => {
  before(function () { this.skip(); });
  it('builds', () => {});
  describe('its program', () => { it('starts', () => {}); });
});
describe('another platform', () => { it.skip('opens a pipe'); });`;

describe('TestRun', () => {
  let folder: string;

  before(() => {
    folder = mkdtempSync(join(tmpdir(), 'eddy-skips-'));
  });
  after(() => rmSync(folder, { recursive: true }));

  it('counts the tests of a skipped suite, and the files of a job that did not start', async () => {
    const file = join(folder, 'skips.cjs');
    writeFileSync(file, source);
    const job: Job = { suite: 'unit', kind: 'computing', title: 'skips', files: [file] };
    const run = new TestRun([job, { ...job, files: ['first.test.ts', 'second.test.ts'] }]);
    const lines: string[] = [];
    run.print = (text) => lines.push(text);
    await run.runAll([job], 1);
    run.finish({ isStrict: false });
    assert.match(
      lines.join('\n'),
      /skipped: 3 in .*skips\.cjs\nskipped: 2 of .*\n\n0 passed, 0 failed, 5 skipped$/,
    );
  });
});
