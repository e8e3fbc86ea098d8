import assert from 'node:assert/strict';
import { measurePace, type PacePartition } from '../../../../../src/views/dashboard/groups/pace.ts';

const reading = { status: 'reading', isFine: true } as const;

function partition(number: number, change: Partial<PacePartition> = {}): PacePartition {
  return {
    partition: number,
    lag: 10,
    consumer: `c-${number}`,
    producedPerSecond: 32,
    consumedPerSecond: 32,
    ...change,
  };
}

describe('measurePace', () => {
  it('reports the partition that falls behind, its consumer and the number of idle consumers', () => {
    const partitions = [
      partition(0),
      partition(1, { lag: 1_204, consumedPerSecond: 21, consumer: 'practice-3' }),
      partition(2),
    ];
    const fact = { type: 'paused', at: 0, settings: [] } as const;
    assert.equal(measurePace({ ...reading, fact }, partitions, 2), null);
    assert.deepEqual(measurePace(reading, partitions, 2), {
      kind: 'fallingBehind',
      partition: 1,
      consumer: 'practice-3',
      consumedPerSecond: 21,
      producedPerSecond: 32,
      ownedByConsumer: 1,
      idleConsumers: 2,
    });
  });

  it("picks the partition whose lag grows fastest and counts its consumer's partitions", () => {
    const partitions = [0, 1, 2].map((number) =>
      partition(number, { lag: 900, consumedPerSecond: 10 - number, consumer: 'only' }),
    );
    const pace = measurePace(reading, partitions, 0);
    assert.ok(pace?.kind === 'fallingBehind' && pace.partition === 2 && pace.ownedByConsumer === 3);
  });

  it('estimates the catch-up time from the slowest partition', () => {
    const partitions = [
      partition(0, { lag: 100, producedPerSecond: 0, consumedPerSecond: 50 }),
      partition(1, { lag: 400, producedPerSecond: 0, consumedPerSecond: 10 }),
    ];
    assert.deepEqual(measurePace(reading, partitions, 0), {
      kind: 'catchingUp',
      seconds: 40,
      consumedPerSecond: 60,
      producedPerSecond: 0,
    });
  });

  it('reports keeping up only for a group that is fine and has traffic', () => {
    assert.deepEqual(measurePace(reading, [partition(0)], 0), { kind: 'keepingUp', producedPerSecond: 32 });
    assert.equal(measurePace({ ...reading, isFine: false }, [partition(0)], 0), null);
    assert.equal(
      measurePace(reading, [partition(0, { producedPerSecond: 0, consumedPerSecond: 0 })], 0),
      null,
    );
  });

  it('reports nothing for a group that is not reading', () => {
    const draining = [partition(0, { lag: 100, producedPerSecond: 0 })];
    for (const status of ['retrying', 'not-committing', 'stopped', 'rebalancing'] as const)
      assert.equal(measurePace({ status, isFine: false }, draining, 0), null);
  });
});
