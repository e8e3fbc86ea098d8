import assert from 'node:assert/strict';
import { pairInOrder } from '../../../../../src/cluster/server/monitor/pairInOrder.ts';

/** Each list contains the offsets of one dead letter's possible originals. */
function pair(...letters: readonly (readonly number[])[]): readonly (readonly number[])[] {
  const copies = letters.map((offsets, timestamp) => ({
    link: { topic: 'orders-dlq' },
    timestamp,
    originals: offsets.map((offset) => ({ topic: 'orders', partition: 0, offset, timestamp: 0 })),
    isPartial: false,
  }));
  return pairInOrder(copies).map(({ originals }) => originals.map(({ offset }) => offset));
}

describe('pairInOrder', () => {
  it('pairs as many dead letters as they have possible originals together', () => {
    assert.deepEqual(pair([0, 1], [0, 1, 2], [0, 1, 2]), [[0], [1], [2]]);
  });

  // A librdkafka client may be handling the last message of an idle partition at any later time.
  it('does not blame an old message that is a possible original of unrelated dead letters', () => {
    assert.deepEqual(pair([0, 1], [0, 2]), [
      [0, 1],
      [0, 2],
    ]);
  });
});
