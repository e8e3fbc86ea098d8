import assert from 'node:assert/strict';
import { LeaderEpochCache } from '../../../../../src/cluster/broker/log/leaderEpochCache.ts';

const createCache = (...entries: (readonly [epoch: number, startOffset: number])[]): LeaderEpochCache => {
  const cache = new LeaderEpochCache();
  for (const [epoch, startOffset] of entries) cache.assign(epoch, startOffset);
  return cache;
};
const listEntries = (cache: LeaderEpochCache) =>
  cache.entries.map(({ epoch, startOffset }) => [epoch, startOffset]);

/** These cases follow Kafka's LeaderEpochFileCacheTest. */
describe('LeaderEpochCache', () => {
  it('is empty initially', () => {
    const cache = new LeaderEpochCache();
    assert.equal(cache.latestEpoch, undefined);
    assert.deepEqual(cache.endOffsetFor(0, 733), { epoch: -1, endOffset: -1 });
    assert.equal(cache.epochForOffset(0), undefined);
  });

  it('reports that it was cleared, so that the checkpoint file is rewritten', () => {
    const entryCounts: number[] = [];
    const cache = new LeaderEpochCache([{ epoch: 2, startOffset: 9 }], () => {
      entryCounts.push(cache.entries.length);
    });
    cache.clear();
    cache.clear();
    assert.deepEqual(entryCounts, [0]);
  });

  it('returns the log end offset as the end of the latest epoch', () => {
    assert.deepEqual(createCache([2, 9]).endOffsetFor(2, 733), { epoch: 2, endOffset: 733 });
  });

  it('ends an epoch at the start of the next one, and rounds an unknown epoch down', () => {
    const cache = createCache([2, 10], [4, 20], [7, 30]);
    assert.deepEqual(cache.endOffsetFor(2, 99), { epoch: 2, endOffset: 20 });
    assert.deepEqual(cache.endOffsetFor(3, 99), { epoch: 2, endOffset: 20 });
    assert.deepEqual(cache.endOffsetFor(6, 99), { epoch: 4, endOffset: 30 });
  });

  it('returns -1 for a future or undefined epoch', () => {
    const cache = createCache([2, 10]);
    assert.deepEqual(cache.endOffsetFor(5, 99), { epoch: -1, endOffset: -1 });
    assert.deepEqual(cache.endOffsetFor(-1, 99), { epoch: -1, endOffset: -1 });
  });

  it('returns the start of the first epoch for an older epoch', () => {
    assert.deepEqual(createCache([5, 11], [6, 12]).endOffsetFor(4, 99), { epoch: 4, endOffset: 11 });
  });

  it('never moves the start of an epoch forward, and replaces conflicting entries', () => {
    assert.deepEqual(listEntries(createCache([2, 6], [2, 7])), [[2, 6]]);
    assert.deepEqual(listEntries(createCache([2, 6], [2, 4])), [[2, 4]]);
    assert.deepEqual(listEntries(createCache([2, 6], [3, 6])), [[3, 6]]);
    assert.deepEqual(listEntries(createCache([1, 5], [2, 6], [3, 9], [1, 7])), [[1, 7]]);
    assert.deepEqual(listEntries(createCache([1, 5], [2, 8], [3, 9], [4, 6])), [
      [1, 5],
      [4, 6],
    ]);
  });

  it('finds the epoch of an offset', () => {
    const cache = createCache([2, 10], [4, 20]);
    assert.deepEqual(
      [9, 10, 19, 20, 99].map((offset) => cache.epochForOffset(offset)),
      [undefined, 2, 2, 4, 4],
    );
  });

  it('truncates from the end, including an epoch that starts at the offset', () => {
    for (const [offset, remaining] of [
      [5, 0],
      [6, 0],
      [7, 1],
      [8, 1],
      [9, 2],
      [11, 2],
      [12, 3],
    ] as const) {
      const cache = createCache([2, 6], [3, 8], [4, 11]);
      cache.truncateFromEnd(offset);
      assert.equal(cache.entries.length, remaining, `to ${offset}`);
    }
  });

  it('truncates from the start, and keeps the epoch that contains the new start offset', () => {
    const expected: readonly (readonly [number, readonly (readonly number[])[]])[] = [
      [
        5,
        [
          [2, 6],
          [3, 8],
          [4, 11],
        ],
      ],
      [
        6,
        [
          [2, 6],
          [3, 8],
          [4, 11],
        ],
      ],
      [
        7,
        [
          [2, 7],
          [3, 8],
          [4, 11],
        ],
      ],
      [
        8,
        [
          [3, 8],
          [4, 11],
        ],
      ],
      [
        9,
        [
          [3, 9],
          [4, 11],
        ],
      ],
      [20, [[4, 20]]],
    ];
    for (const [offset, entries] of expected) {
      const cache = createCache([2, 6], [3, 8], [4, 11]);
      cache.truncateFromStart(offset);
      assert.deepEqual(listEntries(cache), entries, `to ${offset}`);
    }
  });
});
