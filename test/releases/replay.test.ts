/** Runs the uses with today's build, or with the one in `EDDY_BUILD`, and compares them with every release. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import manifest from '../../package.json' with { type: 'json' };
import { allowedDifferences } from './allowedDifferences.ts';
import { findBreaks } from './findBreaks.ts';
import { type RecordedStep, readRecordings } from './recording.ts';
import { runUses, type UseResult } from './runUses.ts';
import { isInRelease, isSelectedUse, readUses } from './uses.ts';

const build = process.env.EDDY_BUILD ?? join(import.meta.dirname, '../..');
const uses = readUses();
const recordings = readRecordings();
const listCommands = (steps: readonly RecordedStep[]): readonly string[] =>
  steps.map(({ command }) => command);

describe('the recordings', () => {
  it('include the version of package.json', () => {
    assert.ok(recordings.has(manifest.version), 'Build the release, and run "npm run record -- .".');
  });

  for (const [release, recording] of recordings)
    it(`of ${release} have the same commands as the uses`, () => {
      assert.deepEqual(
        [...recording].map(([title, steps]) => [title, listCommands(steps)]),
        uses.filter((use) => isInRelease(use, release)).map(({ title, commands }) => [title, commands]),
      );
    });

  it('have the use of each allowed difference', () => {
    const stale = allowedDifferences.filter(({ use }) => !uses.some(({ title }) => title === use));
    assert.deepEqual(stale, []);
  });
});

describe('a script of an earlier release:', () => {
  const released = uses.filter((use) => isInRelease(use, manifest.version));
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
      const recorded = new Map<string, readonly RecordedStep[]>();
      for (const [release, recording] of recordings) {
        const recordedSteps = recording.get(title);
        if (recordedSteps !== undefined) recorded.set(release, recordedSteps);
      }
      const allowed = allowedDifferences.filter(({ use }) => use === title);
      const breaks = findBreaks(steps, recorded, allowed);
      if (breaks.length > 0) assert.fail(`\n${breaks.join('\n')}\nStandard error:\n${log}`);
      for (const { command, advice } of allowed) {
        const index = commands.findIndex((candidate) => candidate.endsWith(command));
        if (advice !== undefined) assert.match(logs[index] ?? '', advice);
      }
    });
});
