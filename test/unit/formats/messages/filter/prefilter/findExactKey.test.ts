/** Tests which expressions require one key. */
import assert from 'node:assert/strict';
import { findExactKey } from '../../../../../../src/formats/messages/filter/prefilter/findExactKey.ts';

describe('findExactKey', () => {
  const find = (text: string): string | undefined =>
    findExactKey({ text, mode: 'expression', matchCase: false });

  it('finds a text or an integer that every match has as its key', () => {
    assert.deepEqual(['key == "A-17"', 'value.paid && 17 == key'].map(find), ['A-17', '17']);
  });

  it('finds nothing if other keys can match', () => {
    for (const text of ['key != "a"', 'key == "a" || value.paid', 'key.id == 1', 'key == value.id', ''])
      assert.equal(find(text), undefined, text);
  });
});
