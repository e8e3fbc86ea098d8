/** Tests word splitting and verb forms. */
import assert from 'node:assert/strict';
import {
  isImperative,
  isPastTense,
  toImperative,
  toPastTense,
} from '../../../../src/formats/naming/verbs.ts';
import { createNameSpan, splitWords } from '../../../../src/formats/naming/words.ts';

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
