/** Tests the scale of the picture's bars over time. */
import assert from 'node:assert/strict';
import { PictureHistory } from '../../../../../src/views/dashboard/cluster/pictureHistory.ts';

describe('PictureHistory', () => {
  it('widens the span immediately, and narrows it 15 seconds after it was last needed', () => {
    const history = new PictureHistory();
    assert.equal(history.holdSpan(100, 0), 100);
    assert.equal(history.holdSpan(500, 1_000), 500);
    assert.equal(history.holdSpan(500, 10_000), 500);
    assert.equal(history.holdSpan(100, 24_000), 500);
    assert.equal(history.holdSpan(100, 26_000), 100);
  });
});
