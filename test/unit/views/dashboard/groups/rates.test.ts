import assert from 'node:assert/strict';
import type { LagSample } from '../../../../../src/views/dashboard/groups/lagHistory.ts';
import {
  buildLagPoints,
  compareRates,
  computePartitionRates,
  sumRates,
} from '../../../../../src/views/dashboard/groups/rates.ts';

/** Returns samples of one partition, one second apart. */
function samplesPerSecond(
  ends: readonly number[],
  committed: readonly (number | undefined)[],
): readonly LagSample[] {
  return ends.map((end, index) => ({
    at: index * 1_000,
    lags: [committed[index] === undefined ? undefined : end - committed[index]],
    ages: [committed[index] === undefined ? undefined : 3_000],
    ends: [end],
    committed: [committed[index]],
  }));
}

function steady(count: number, from: number, step: number): readonly number[] {
  return Array.from({ length: count }, (_, index) => from + index * step);
}

describe('partition rates of a consumer that commits 100 messages every 20 s', () => {
  const committed = [...steady(20, 0, 0), ...steady(20, 100, 0), ...steady(60, 200, 0)];
  const samples = samplesPerSecond([0, ...steady(99, 1_000, 0)], committed).map((sample) => ({
    ...sample,
    processedPerSecond: 5,
  }));
  const getRate = (from: number, until: number): number | undefined =>
    computePartitionRates(samples.slice(from, until), 0).consumedPerSecond;

  it('has the same rate just after a commit and just before the next one', () => {
    assert.deepEqual([getRate(0, 21), getRate(0, 40), getRate(0, 41), getRate(0, 60)], [5, 5, 5, 5]);
  });

  it('has no rate if the start of the batch was not sampled', () => {
    assert.equal(getRate(5, 21), undefined);
  });

  it('drops to zero when the consumer has moved on to other partitions', () => {
    assert.equal(getRate(0, 100), 0);
  });
});

describe('partition rates', () => {
  it('computes produced and consumed messages per second', () => {
    const rates = computePartitionRates(samplesPerSecond(steady(20, 0, 32), steady(20, 0, 21)), 0);
    assert.equal(rates.producedPerSecond, 32);
    assert.equal(rates.consumedPerSecond, 21);
  });

  it('returns no rates for a single sample, and no consume rate without a commit', () => {
    assert.deepEqual(computePartitionRates(samplesPerSecond([5], [5]), 0), {
      producedPerSecond: undefined,
      consumedPerSecond: undefined,
    });
    assert.equal(
      computePartitionRates(samplesPerSecond([5, 6, 7], [undefined, undefined, undefined]), 0)
        .consumedPerSecond,
      undefined,
    );
  });

  it('reports a produce rate of zero and the consume rate three seconds after a burst', () => {
    // Ten idle seconds, a burst of 1,000, then 50 a second.
    const ends = [...steady(10, 0, 0), ...steady(5, 1_000, 0)];
    const committed = [...steady(10, 0, 0), 0, 50, 100, 150, 200];
    const rates = computePartitionRates(samplesPerSecond(ends, committed), 0);
    assert.equal(rates.producedPerSecond, 0);
    assert.ok(
      rates.consumedPerSecond !== undefined && rates.consumedPerSecond >= 40,
      `${rates.consumedPerSecond}`,
    );
  });

  it('reports rising lag between two bursts if the group has stopped committing', () => {
    const ends = [...steady(6, 50, 0), ...steady(5, 60, 0)];
    const rates = computePartitionRates(samplesPerSecond(ends, steady(11, 0, 0)), 0);
    assert.deepEqual(compareRates(rates, 60), { kind: 'rising', perSecond: 1 });
  });

  it('reports slow growth as rising only for a backlog without commits', () => {
    assert.equal(compareRates({ producedPerSecond: 0.4, consumedPerSecond: 0 }, 2).kind, 'stalled');
    assert.equal(compareRates({ producedPerSecond: 0.4, consumedPerSecond: 0 }, 126).kind, 'rising');
    assert.equal(compareRates({ producedPerSecond: 0.6, consumedPerSecond: 0.2 }, 126).kind, 'steady');
    assert.equal(compareRates({ producedPerSecond: 0, consumedPerSecond: 0 }, 126).kind, 'stalled');
  });

  it('smooths commits that arrive every five seconds', () => {
    const committed = steady(31, 0, 0).map((_, index) => Math.floor(index / 5) * 160);
    const { consumedPerSecond } = computePartitionRates(samplesPerSecond(steady(31, 100, 32), committed), 0);
    assert.equal(consumedPerSecond, 32);
  });

  it('drops to zero soon after consumption ends', () => {
    const committed = [0, 100, 200, 300, 300, 300, 300, 300, 300];
    assert.equal(computePartitionRates(samplesPerSecond(committed, committed), 0).consumedPerSecond, 0);
  });

  it('ignores samples before a gap', () => {
    const samples = [
      ...samplesPerSecond([0, 10], [0, 10]),
      { at: 60_000, lags: [0], ages: [0], ends: [9_000], committed: [9_000] },
      { at: 61_000, lags: [0], ages: [0], ends: [9_005], committed: [9_005] },
    ];
    assert.equal(computePartitionRates(samples, 0).producedPerSecond, 5);
  });

  it('returns zero instead of a negative rate after an offset reset', () => {
    assert.equal(
      computePartitionRates(samplesPerSecond([100, 100, 100], [90, 50, 10]), 0).consumedPerSecond,
      0,
    );
  });

  it('sums the known rates', () => {
    const sum = sumRates([
      { producedPerSecond: 3, consumedPerSecond: undefined },
      { producedPerSecond: 4, consumedPerSecond: undefined },
    ]);
    assert.deepEqual(sum, { producedPerSecond: 7, consumedPerSecond: undefined });
  });
});

describe('the rate of processed messages', () => {
  /** The consumer runs from the given second. The commit jumps by 900 at second 3, then rises by 10. */
  function createSamples(startSecond: number): readonly LagSample[] {
    const committed = [0, 0, 0, 900, 900, 910, 920];
    return samplesPerSecond(steady(7, 1_000, 0), committed).map((sample, second) => ({
      ...sample,
      stopped: [second < startSecond],
    }));
  }

  it('omits a reset while the consumer has stopped', () => {
    const samples = createSamples(7).slice(0, 5);
    assert.equal(computePartitionRates(samples, 0).consumedPerSecond, 0);
    assert.deepEqual(
      buildLagPoints(samples, 0).map(({ consumed }) => consumed),
      [0, 0, null, 0],
    );
  });

  it('counts only the commits of a consumer that starts just after a reset', () => {
    assert.equal(computePartitionRates(createSamples(3), 0).consumedPerSecond, 20 / 3);
  });

  it('counts a large commit of a running consumer', () => {
    assert.equal(computePartitionRates(createSamples(0), 0).consumedPerSecond, 920 / 6);
  });
});

describe('compareRates', () => {
  it('rises by the difference when producers are faster', () => {
    assert.deepEqual(compareRates({ producedPerSecond: 32, consumedPerSecond: 21 }, 1_204), {
      kind: 'rising',
      perSecond: 11,
    });
  });

  it('falls by the difference when consumers are faster', () => {
    assert.deepEqual(compareRates({ producedPerSecond: 0, consumedPerSecond: 50 }, 600), {
      kind: 'falling',
      perSecond: 50,
    });
  });

  it('is steady if the rates are within a tenth or the lag is normal between commits', () => {
    assert.deepEqual(compareRates({ producedPerSecond: 32, consumedPerSecond: 31 }, 5_000), {
      kind: 'steady',
    });
    assert.deepEqual(compareRates({ producedPerSecond: 40, consumedPerSecond: 32 }, 90), {
      kind: 'steady',
    });
    assert.deepEqual(compareRates({ producedPerSecond: 0, consumedPerSecond: 20 }, 0), { kind: 'steady' });
  });

  it('is unknown without rates or lag', () => {
    assert.deepEqual(compareRates({ producedPerSecond: undefined, consumedPerSecond: 3 }, 5), {
      kind: 'unknown',
    });
    assert.deepEqual(compareRates({ producedPerSecond: 3, consumedPerSecond: 3 }, undefined), {
      kind: 'unknown',
    });
  });
});

describe('buildLagPoints', () => {
  const samples = samplesPerSecond(steady(10, 0, 30), steady(10, 0, 20));

  it('returns the lag and rates of each sample after a given time', () => {
    const points = buildLagPoints(samples, 7_000);
    assert.deepEqual(
      points.map((point) => point.at),
      [8_000, 9_000],
    );
    assert.deepEqual(points[1], {
      at: 9_000,
      isConnected: undefined,
      lags: [90],
      ages: [3_000],
      total: 90,
      received: null,
      produced: 30,
      consumed: 20,
    });
  });

  it('omits the total while an end offset is unknown, to avoid a jump in the chart', () => {
    const complete = { at: 1_000, lags: [5, 5], ages: [], ends: [10, 10], committed: [5, 5] };
    const incomplete = { ...complete, at: 2_000, ends: [10, undefined] };
    assert.deepEqual(
      buildLagPoints([complete, incomplete], 0).map(({ total }) => total),
      [10, null],
    );
  });

  it('leaves a gap while the lag of a partition with a consumer is unknown', () => {
    const sample = { at: 1, lags: [340, 500, undefined], ages: [], ends: [500, 500, 500], committed: [] };
    const getTotal = (owners: (number | undefined)[]) => buildLagPoints([{ ...sample, owners }], 0)[0]?.total;
    assert.equal(getTotal([1, 2, 0]), null);
    assert.equal(getTotal([0, 1, undefined]), 840);
  });

  it('has a received part only if it is known for all partitions with lag', () => {
    const getReceived = (lags: number[], received: (number | undefined)[]) =>
      buildLagPoints([{ at: 1, lags, received, ages: [], ends: [9, 9], committed: [] }], 0)[0]?.received;
    assert.equal(getReceived([5, 5], [5, 2]), 7);
    assert.equal(getReceived([5, 0], [3, undefined]), 3);
    assert.equal(getReceived([5, 5], [3, undefined]), null);
    assert.equal(getReceived([0, 0], [undefined, undefined]), null);
  });

  it('returns null for unknown values and for the rates of the first sample', () => {
    assert.deepEqual(buildLagPoints(samplesPerSecond([5], [undefined]), -1), [
      {
        at: 0,
        isConnected: undefined,
        lags: [null],
        ages: [null],
        total: null,
        received: null,
        produced: null,
        consumed: null,
      },
    ]);
  });
});
