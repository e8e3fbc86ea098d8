/**
 * Replays the golden transcripts in `scenarios/` and compares the cluster's behaviour with the recorded
 * output. `EDDY_REWRITE=1` regenerates them, to be reviewed as a diff.
 */
import assert from 'node:assert/strict';
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { env } from 'node:process';
import { playTranscript } from './scenario/scenario.ts';

const files = globSync(join(import.meta.dirname, 'scenarios', '*.txt')).sort();
const rewrite = env.EDDY_REWRITE === '1';

describe('scenarios', () => {
  for (const file of files) {
    it(basename(file, '.txt').replaceAll('-', ' '), () => {
      const expected = readFileSync(file, 'utf8');
      const played = playTranscript(expected);
      if (rewrite) writeFileSync(file, played);
      else assert.equal(played, expected);
    });
  }

  it('has at least 15 scenarios, each starting with a comment', () => {
    assert.ok(files.length >= 15);
    for (const file of files) assert.match(readFileSync(file, 'utf8'), /^# .+\n/, file);
  });
});
