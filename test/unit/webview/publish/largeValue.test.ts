import assert from 'node:assert/strict';
import { isLarge, selectDraftsToSave } from '../../../../webview/publish/largeValue.ts';

describe('large values', () => {
  const selectSizes = (sizesKib: readonly number[]): readonly number[] =>
    selectDraftsToSave(sizesKib, 10, (size) => 'x'.repeat(size * 1024));

  it('can edit 3,000 lines of 80 characters', () => {
    assert.equal(isLarge(`${'x'.repeat(80)}\r\n`.repeat(3_000)), false);
  });

  it('saves the full number of drafts with 64 KB', () => {
    assert.equal(selectSizes(new Array(11).fill(64)).length, 10);
  });

  it('saves the newest drafts that fit, and no large value', () => {
    assert.deepEqual(selectSizes([1, 250, 251, 252, 300]), [1, 251, 252]);
  });
});
