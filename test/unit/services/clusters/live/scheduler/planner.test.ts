import assert from 'node:assert/strict';
import {
  type Candidate,
  getTopicListIntervalMs,
  type Round,
  selectDue,
} from '../../../../../../src/services/clusters/live/scheduler/planner.ts';
import { createSnapshot } from '../../../../views/sidebar/support.ts';

const now = 100_000;

/** The candidates are named after their index. By default they are idle, and have 100 partitions. */
function select(changes: readonly Partial<Candidate>[], round: Partial<Round> = {}): readonly string[] {
  const candidates = changes.map(
    (change, index): Candidate => ({
      name: `${index}`,
      tier: 'idle',
      readAt: now,
      partitionCount: 100,
      ...change,
    }),
  );
  return selectDue(candidates, { kind: 'offsets', now, hasReserve: false, ...round });
}

describe('the planner of a round', () => {
  const limits: readonly (readonly [number, string, Partial<Candidate>, Partial<Round>])[] = [
    [6, 'opened items', { tier: 'opened' }, {}],
    [6, 'visible items', { tier: 'visible' }, {}],
    [10, 'visible and active items', { tier: 'visible', isActive: true }, {}],
    [0, 'idle items', {}, { hasReserve: true }],
    [2, 'idle items in a full round', {}, { kind: 'full' }],
    [200, 'items without partitions in a full round', { partitionCount: 0 }, { kind: 'full' }],
    [1, 'items that each exceed the limit', { tier: 'opened', partitionCount: 5_000 }, {}],
    [0, 'unread items without a reserve', { readAt: undefined }, {}],
    [40, 'unread items with a reserve', { readAt: undefined }, { hasReserve: true }],
    [
      0,
      'hidden items between the rounds',
      { readAt: undefined, isActive: true },
      { kind: 'missing', hasReserve: true },
    ],
  ];
  for (const [count, items, candidate, round] of limits) {
    it(`reads ${count} of 400 ${items}`, () => {
      assert.equal(
        select(
          Array.from({ length: 400 }, () => candidate),
          round,
        ).length,
        count,
      );
    });
  }

  it('reads all items of a cluster with up to 300 partitions', () => {
    assert.deepEqual(select([{}, {}, {}]), ['0', '1', '2']);
  });

  it('starts with the unread items, and continues with the oldest', () => {
    const candidates = [30, 10, undefined, 20].map((readAt) => ({ readAt }));
    assert.deepEqual(select(candidates, { kind: 'full' }), ['2', '1']);
  });

  it('reuses data of up to 30 s between the rounds', () => {
    const candidates = [undefined, now - 30_001, now - 30_000].map(
      (readAt) => ({ tier: 'visible', readAt }) as const,
    );
    assert.deepEqual(select(candidates, { kind: 'missing' }), ['0', '1']);
  });

  it('delays the topic list by 60 ms per partition, except for internal topics', () => {
    assert.equal(getTopicListIntervalMs(createSnapshot().cluster), 3 * 60);
  });
});
