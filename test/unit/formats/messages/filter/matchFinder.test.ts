/** Tests the positions at which a filter's matches are marked. */
import assert from 'node:assert/strict';
import type { MessageFilter } from '../../../../../src/formats/messages/filter/filter.ts';
import { createMatchFinder } from '../../../../../src/formats/messages/filter/matchFinder.ts';

function listMarked(text: string, field: string, options: Partial<MessageFilter> = {}): string[] | undefined {
  const find = createMatchFinder({ text, mode: 'text', matchCase: false, ...options });
  return find?.(field, 3, () => false).map(({ start, end }) => field.slice(start, end));
}

describe('the positions of matches', () => {
  it('follows the case option, and stops at the limit', () => {
    assert.deepEqual(listMarked('tea', 'İ Tea TEA tea tea'), ['Tea', 'TEA', 'tea']);
    assert.deepEqual(listMarked('tea', 'Tea tea', { matchCase: true }), ['tea']);
  });

  it('covers escaped and decomposed letters', () => {
    const forms = [String.raw`\uc81c\uc8fc`, '제주'.normalize('NFD'), String.raw`\\uc81c\\uc8fc`];
    assert.deepEqual(listMarked('제주', `"\\n${forms.join(' and ')}!"`), forms);
  });

  it('finds a text that normalization or the next letter would change', () => {
    assert.deepEqual(listMarked('\uf9e1', 'Mr \uf9e1'), ['\uf9e1']);
    assert.deepEqual(listMarked('ΚΟΣ', 'ΚΟΣΤΟΣ'), ['ΚΟΣ']);
  });

  it('covers a JSON field with other spacing', () => {
    assert.deepEqual(listMarked('"qty": 2,', '[{"qty":21},{"qty":2},{"qty" : 2}]'), ['"qty":2', '"qty" : 2']);
  });

  it('skips the empty matches of a regular expression', () => {
    assert.deepEqual(listMarked(String.raw`\d*`, '🍵 o-17, o-5', { mode: 'regex' }), ['17', '5']);
  });

  it('marks nothing for an expression', () => {
    assert.equal(listMarked('true', 'true', { mode: 'expression' }), undefined);
  });
});
