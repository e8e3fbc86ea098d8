/** Tests word splitting, edit distance and verb forms. */
import assert from 'node:assert/strict';
import fastCheck from 'fast-check';
import {
  isImperative,
  isPastTense,
  toImperative,
  toPastTense,
} from '../../../../src/formats/naming/verbs.ts';
import { createNameSpan, splitWords, withinOneEdit } from '../../../../src/formats/naming/words.ts';

describe('splitWords', () => {
  const table: readonly (readonly [string, readonly string[]])[] = [
    ['orderCreated', ['order', 'Created']],
    ['OrderHTTPCreated', ['Order', 'HTTP', 'Created']],
    ['order-created_v2.x', ['order', 'created', 'v2', 'x']],
    ['ORDER_CREATED', ['ORDER', 'CREATED']],
    ['item2Shipped', ['item2', 'Shipped']],
    ['2fa', ['2fa']],
    ['---', []],
  ];
  for (const [text, words] of table) {
    it(text, () => {
      const found = splitWords(createNameSpan(text, 3));
      assert.deepEqual(
        found.map((word) => word.text),
        words,
      );
      assert.ok(found.every((word) => text.slice(word.start - 3, word.end - 3) === word.text));
    });
  }
});

describe('withinOneEdit', () => {
  it('accepts at most one insertion, deletion, substitution or transposition', () => {
    for (const [a, b] of [
      ['ab', 'abc'],
      ['abc', 'ac'],
      ['abc', 'axc'],
      ['abc', 'acb'],
      ['', 'a'],
      ['same', 'same'],
    ] as const) {
      assert.ok(withinOneEdit(a, b), `${a} ${b}`);
    }
    for (const [a, b] of [
      ['abc', 'cba'],
      ['ab', 'abcd'],
      ['abcd', 'badc'],
      ['abc', 'xyc'],
      ['', 'ab'],
    ] as const) {
      assert.ok(!withinOneEdit(a, b), `${a} ${b}`);
    }
  });

  it('is symmetric, and holds after any single deletion', () => {
    fastCheck.assert(
      fastCheck.property(fastCheck.string({ minLength: 1 }), fastCheck.nat(), (text, at) => {
        const units = text.length;
        const shorter = text.slice(0, at % units) + text.slice((at % units) + 1);
        assert.ok(withinOneEdit(text, shorter) && withinOneEdit(shorter, text));
      }),
    );
  });
});

describe('verbs', () => {
  it('distinguishes past tenses from other words that end in "ed"', () => {
    for (const word of ['created', 'paid', 'sent', 'cancelled', 'shipped'])
      assert.ok(isPastTense(word), word);
    for (const word of ['seed', 'feed', 'create', 'red', 'need']) assert.ok(!isPastTense(word), word);
  });

  it('treats words that are also nouns as verbs only on request', () => {
    assert.ok(isImperative('create') && !isImperative('refund') && isImperative('refund', true));
    assert.ok(!isImperative('customer', true));
  });

  it('converts between the imperative and the past tense', () => {
    for (const [verb, past] of [
      ['create', 'created'],
      ['cancel', 'cancelled'],
      ['deny', 'denied'],
      ['ship', 'shipped'],
      ['pay', 'paid'],
      ['deploy', undefined],
    ] as const) {
      assert.equal(toPastTense(verb), past);
    }
    assert.equal(toImperative('cancelled'), 'cancel');
    assert.equal(toImperative('canceled'), 'cancel');
    assert.equal(toImperative('sent'), 'send');
    assert.equal(toImperative('xyzed'), undefined);
  });
});
