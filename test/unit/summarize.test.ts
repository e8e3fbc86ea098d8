/** Tests how the summary of a test run reports skips. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { allowedSkips } from '../runner/allowedSkips.ts';
import { type SkippedTest, summarize } from '../runner/summarize.ts';

const listed: SkippedTest = {
  file: 'test/conformance/eddy/clientAdmin.test.ts',
  title: 'describes the quorum',
  fullTitle: 'the admin client describes the quorum',
  cluster: 'apache-kafka-2.8',
};
const counts = { passed: 4, failed: 0 };

describe('the summary of a test run', () => {
  it('mentions no skips if there are none', () => {
    assert.deepEqual(summarize({ ...counts, skipped: [] }), {
      text: '\n4 passed, 0 failed',
      hasPassed: true,
    });
  });

  it('accepts a listed skip in a strict run, and prints its reason', () => {
    const { text, hasPassed } = summarize({ ...counts, skipped: [listed] }, { isStrict: true });
    assert.match(text, /has no quorum\.\n\n4 passed, 0 failed, 1 skipped$/);
    assert.equal(hasPassed, true);
  });

  for (const field of ['file', 'fullTitle', 'cluster'])
    it(`fails only a strict run for a skip with another ${field}`, () => {
      const totals = { ...counts, skipped: [listed, { ...listed, [field]: 'other' }] };
      assert.equal(summarize(totals, { isStrict: false }).hasPassed, true);
      const { text, hasPassed } = summarize(totals, { isStrict: true });
      assert.match(text, /^unlisted skip: \{ file: .*, reason: '' \},$/m);
      assert.match(text, /\n4 passed, 1 failed, 1 skipped$/);
      assert.equal(hasPassed, false);
    });

  it('can report the skips before the last line', () => {
    const { text } = summarize({ ...counts, skipped: [listed] }, { separatesSkips: true });
    assert.match(text, /\n1 skipped\n4 passed, 0 failed$/);
  });

  it('fails if every test was skipped', () => {
    assert.equal(summarize({ passed: 0, failed: 0, skipped: [listed] }).hasPassed, false);
  });
});

describe('allowedSkips', () => {
  it('has a reason and an existing test for each entry', () => {
    for (const { file, title = '', reason } of allowedSkips) {
      const source = readFileSync(join(import.meta.dirname, '../..', file), 'utf8');
      assert.notEqual(reason, '', `The entry for ${file} has no reason.`);
      assert.ok(source.includes('.skip'), `${file} skips no test.`);
      assert.ok(
        source.includes(title),
        `${file} does not contain "${title}". Use a literal part of the title.`,
      );
    }
  });
});
