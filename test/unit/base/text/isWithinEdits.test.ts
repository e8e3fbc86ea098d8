/** Checks the edit distance behind every "Did you mean". */
import assert from 'node:assert/strict';
import * as fastCheck from 'fast-check';
import { isWithinEdits } from '../../../../src/base/text/isWithinEdits.ts';

describe('isWithinEdits', () => {
  it('accepts at most one insertion, deletion, substitution or transposition', () => {
    for (const [a, b] of [
      ['ab', 'abc'],
      ['abc', 'ac'],
      ['abc', 'axc'],
      ['abc', 'acb'],
      ['', 'a'],
      ['same', 'same'],
    ] as const) {
      assert.ok(isWithinEdits(a, b, 1), `${a} ${b}`);
    }
    for (const [a, b] of [
      ['abc', 'cba'],
      ['ab', 'abcd'],
      ['abcd', 'badc'],
      ['abc', 'xyc'],
      ['', 'ab'],
    ] as const) {
      assert.ok(!isWithinEdits(a, b, 1), `${a} ${b}`);
    }
  });

  it('is symmetric, and holds after any single deletion', async () => {
    await fastCheck.assert(
      fastCheck.property(fastCheck.string({ minLength: 1 }), fastCheck.nat(), (text, at) => {
        const units = text.length;
        const shorter = text.slice(0, at % units) + text.slice((at % units) + 1);
        assert.ok(isWithinEdits(text, shorter, 1) && isWithinEdits(shorter, text, 1));
      }),
    );
  });

  it('counts several edits', () => {
    assert.ok(isWithinEdits('botstrap-sevrer', 'bootstrap-servers', 3));
    assert.ok(!isWithinEdits('botstrap-sevrer', 'bootstrap-servers', 2));
  });
});
