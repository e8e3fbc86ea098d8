/** Tests that a real mocha process receives its files, and that its skips reach the summary. */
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
    assert.match(
      await printRun(job, { ...job, files: ['first.test.ts', 'second.test.ts'] }),
      /skipped: 3 in .*skips\.cjs\nskipped: 2 of .*\n\n0 passed, 0 failed, 5 skipped$/,
    );
  });

  it('runs more files than fit on a command line', async () => {
    const file = join(folder, 'arguments.cjs');
    writeFileSync(
      file,
      `it('is short', () => require('node:assert').ok(process.argv.join(' ').length < 2000));`,
    );
    const job: Job = { suite: 'unit', kind: 'computing', title: 'many', files: Array(2_000).fill(file) };
    assert.match(await printRun(job), /\n1 passed, 0 failed$/);
  });

  it('prints the reason if the system lacks a feature', async () => {
    const file = join(folder, 'feature.cjs');
    const helper = JSON.stringify(join(import.meta.dirname, '../requireFeature.ts'));
    writeFileSync(
      file,
      `Object.defineProperty(process, 'platform', { value: 'win32' });
      const { requireFeature } = require(${helper});
      it('handles Ctrl+C', function () { requireFeature(this, 'signals'); });`,
    );
    const output = await printRun({ suite: 'unit', kind: 'computing', title: 'feature', files: [file] });
    assert.match(output, /skipped: 1 in .*feature\.cjs: Windows has no POSIX signals\.\n/);
  });
});

/** Runs only the first job, and returns the output. */
async function printRun(job: Job, ...omittedJobs: readonly Job[]): Promise<string> {
  const run = new TestRun([job, ...omittedJobs]);
  const lines: string[] = [];
  run.print = (text) => lines.push(text);
  await run.runAll([job], 1);
  run.finish({ isStrict: false });
  return lines.join('\n');
}
