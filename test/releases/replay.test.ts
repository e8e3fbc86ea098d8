/** Runs the uses with today's build, or with the one in `EDDY_BUILD`, and compares them with the last release. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import manifest from '../../package.json' with { type: 'json' };
import { allowedDifferences } from './allowedDifferences.ts';
import { findBreaks } from './findBreaks.ts';
import { type RecordedStep, readRecording } from './recording.ts';
import { runUses, type UseResult } from './runUses.ts';
import { isSelectedUse, readUses } from './uses.ts';

const root = join(import.meta.dirname, '../..');
const build = process.env.EDDY_BUILD ?? root;
const recording = readRecording();
/** A use of an unreleased feature has no recording until the next release. */
const released = readUses().filter(({ title }) => recording.uses.has(title));
const listCommands = (steps: readonly RecordedStep[]): readonly string[] =>
  steps.map(({ command }) => command);

describe('the recording', () => {
  it('is of the version in package.json', () => {
    assert.equal(recording.release, manifest.version, 'Build the release, and run "npm run record -- .".');
  });

  it('has the same commands as the uses', () => {
    assert.deepEqual(
      [...recording.uses].map(([title, steps]) => [title, listCommands(steps)]),
      released.map(({ title, commands }) => [title, commands]),
    );
  });
});

describe('each allowed difference', () => {
  it('names a recorded use', () => {
    const stale = allowedDifferences.filter(({ use }) => !recording.uses.has(use));
    assert.deepEqual(stale, []);
  });

  it('names one row of the changelog that is newer than the recording', () => {
    const [newer = ''] = readFileSync(join(root, 'CHANGELOG.md'), 'utf8').split(`\n## ${recording.release} `);
    const rows = newer.split('\n').filter((line) => line.startsWith('|'));
    for (const { changelog } of allowedDifferences)
      assert.equal(rows.filter((row) => row.includes(changelog)).length, 1, changelog);
  });
});

describe('a script of the last release:', () => {
  // The uses run in parallel before their tests, so `--grep` cannot select them.
  const selected = released.filter(isSelectedUse);
  let results: ReadonlyMap<string, UseResult>;

  before(async function () {
    if (process.platform !== 'linux') this.skip();
    // Each use has its own time limit.
    this.timeout(0);
    results = await runUses(selected, build);
  });

  for (const { title, commands } of selected)
    it(title, () => {
      const { steps, logs } = results.get(title) ?? assert.fail('The use has not run.');
      const log = logs.join('');
      assert.equal(steps.length, commands.length, `The use stopped at: ${commands[steps.length]}\n${log}`);
      const allowed = allowedDifferences.filter(({ use }) => use === title);
      const breaks = findBreaks(steps, recording.uses.get(title) ?? [], allowed);
      if (breaks.length > 0) assert.fail(`\n${breaks.join('\n')}\nStandard error:\n${log}`);
      for (const { command, advice } of allowed) {
        const index = commands.findIndex((candidate) => candidate.endsWith(command));
        if (advice !== undefined) assert.match(logs[index] ?? '', advice);
      }
    });
});
