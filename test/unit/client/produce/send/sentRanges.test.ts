import assert from 'node:assert/strict';
import { SentRanges } from '../../../../../src/client/produce/send/sentRanges.ts';
import { maxRangesPerPartition } from '../../../../../src/formats/protocol/publishedRange.ts';

describe('SentRanges', () => {
  it('joins consecutive offsets, skips unknown ones, and forgets a deleted topic', () => {
    const ranges = new SentRanges();
    ranges.add(
      [3, 4, -1, 7].map((offset) => ({ topic: 'orders', partition: 1, offset, inSync: 1, replicas: 1 })),
    );
    assert.deepEqual(ranges.list('orders'), [
      { partition: 1, start: 3, end: 5 },
      { partition: 1, start: 7, end: 8 },
    ]);
    ranges.delete('orders');
    assert.deepEqual(ranges.list('orders'), []);
  });

  it('retains only the newest ranges of a partition, and the newest 200 topics', () => {
    const ranges = new SentRanges();
    const add = (topic: string, offset: number): void =>
      ranges.add([{ topic, partition: 0, offset, inSync: 1, replicas: 1 }]);
    for (let index = 0; index <= maxRangesPerPartition; index++) add('orders', 2 * index);
    assert.deepEqual(
      [ranges.list('orders').length, ranges.list('orders')[0]?.start],
      [maxRangesPerPartition, 2],
    );
    for (let index = 0; index < 200; index++) add(`topic-${index}`, 0);
    assert.deepEqual([ranges.list('orders').length, ranges.list('topic-0').length], [0, 1]);
  });
});
