import assert from 'node:assert/strict';
import { measurePace, type PacePartition } from '../../../../../src/views/dashboard/groups/pace.ts';

const reading = { status: 'reading', isFine: true } as const;

function partition(number: number, change: Partial<PacePartition> = {}): PacePartition {
  return {
    topic: 'orders',
    partition: number,
    lag: 10,
    producedPerSecond: 32,
    consumedPerSecond: 32,
    ...change,
  };
}

describe('measurePace', () => {
  it('reports the partition that falls behind, unless members own the partitions', () => {
    const partitions = [partition(0), partition(1, { lag: 1_204, consumedPerSecond: 21 }), partition(2)];
    assert.equal(measurePace(reading, partitions, true), null);
    const fact = { type: 'paused', at: 0, settings: [] } as const;
    assert.equal(measurePace({ ...reading, fact }, partitions, false), null);
    assert.deepEqual(measurePace(reading, partitions, false), {
      kind: 'fallingBehind',
      topic: 'orders',
      partition: 1,
    });
  });

  it('picks the partition whose lag grows fastest', () => {
    const partitions = [0, 1, 2].map((number) =>
      partition(number, { lag: 900, consumedPerSecond: 10 - number }),
    );
    const pace = measurePace(reading, partitions, false);
    assert.ok(pace?.kind === 'fallingBehind' && pace.partition === 2);
  });

  it('estimates the catch-up time from the slowest partition', () => {
    const partitions = [
      partition(0, { lag: 100, producedPerSecond: 0, consumedPerSecond: 50 }),
      partition(1, { lag: 400, producedPerSecond: 0, consumedPerSecond: 10 }),
    ];
    assert.deepEqual(measurePace(reading, partitions, false), {
      kind: 'catchingUp',
      seconds: 40,
    });
  });

  it('reports keeping up only for a group that is fine and has traffic', () => {
    assert.deepEqual(measurePace(reading, [partition(0)], false), {
      kind: 'keepingUp',
    });
    assert.equal(measurePace({ ...reading, isFine: false }, [partition(0)], false), null);
    assert.equal(
      measurePace(reading, [partition(0, { producedPerSecond: 0, consumedPerSecond: 0 })], false),
      null,
    );
  });

  it('reports nothing that contradicts the trend', () => {
    const getKind = (consumedPerSecond: number, trend: 'rising' | 'falling') =>
      measurePace(reading, [partition(0, { lag: 900, consumedPerSecond })], false, trend)?.kind;
    assert.deepEqual(
      [10, 32, 60].map((rate) => getKind(rate, 'rising')),
      ['fallingBehind', undefined, undefined],
    );
    assert.deepEqual(
      [10, 32, 60].map((rate) => getKind(rate, 'falling')),
      [undefined, 'keepingUp', 'catchingUp'],
    );
  });

  it('reports nothing for a group that is not reading', () => {
    const draining = [partition(0, { lag: 100, producedPerSecond: 0 })];
    for (const status of ['retrying', 'not-committing', 'stopped', 'rebalancing'] as const)
      assert.equal(measurePace({ status, isFine: false }, draining, false), null);
  });
});
