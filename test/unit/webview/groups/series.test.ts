import assert from 'node:assert/strict';
import type { LagPoint } from '../../../../src/views/dashboard/dashboardProtocol.ts';
import {
  findNearestPoint,
  listTopPartitions,
  toLagColumns,
  toTimeLagPoints,
} from '../../../../webview/groups/series.ts';

function point(at: number, lags: readonly (number | null)[]): LagPoint {
  return {
    at,
    lags,
    ages: lags.map((lag) => (lag === null ? null : lag * 500)),
    total: lags.reduce<number>((sum, lag) => sum + (lag ?? 0), 0),
    received: 1,
    produced: 1,
    consumed: 2,
  };
}

describe('toLagColumns', () => {
  it('returns seconds, totals, their received parts and rates, but no partition', () => {
    const columns = toLagColumns([point(1_000, [1, 2]), point(2_000, [3, null])]);
    assert.deepEqual(columns.x, [1, 2]);
    assert.deepEqual(columns.total, [3, 3]);
    assert.deepEqual(columns.received, [1, 1]);
    assert.equal(columns.highlighted, undefined);
    assert.deepEqual(
      [columns.produced, columns.consumed],
      [
        [1, 1],
        [2, 2],
      ],
    );
  });

  it('inserts a gap where polling paused', () => {
    const columns = toLagColumns([point(1_000, [1]), point(2_000, [1]), point(60_000, [9])], 0);
    assert.deepEqual(columns.total, [1, 1, null, 9]);
    assert.deepEqual(columns.highlighted?.values, [1, 1, null, 9]);
    assert.deepEqual(columns.produced, [1, 1, null, 1]);
  });

  it('starts the line of a new partition when it was added', () => {
    const columns = toLagColumns([point(1_000, [1]), point(2_000, [1, 5])], 1);
    assert.deepEqual(columns.highlighted?.values, [null, 5]);
  });
});

describe('listTopPartitions', () => {
  it('returns the partitions with the most lag in their own order', () => {
    assert.deepEqual(listTopPartitions(point(0, [null, 5, 1, 9]), 2), [1, 3]);
  });
});

describe('toTimeLagPoints', () => {
  it('uses ages as lags and the highest age as the total', () => {
    const [first, second] = toTimeLagPoints([point(1_000, [1, 4, null]), point(2_000, [null])]);
    assert.deepEqual([first?.lags, first?.total, first?.received], [[0.5, 2, null], 2, null]);
    assert.equal(second?.total, null);
  });

  it('leaves the same gaps as the lag in messages', () => {
    assert.equal(toTimeLagPoints([{ ...point(1_000, [1, null]), total: null }])[0]?.total, null);
  });
});

describe('findNearestPoint', () => {
  const points = [point(1_000, [1]), point(2_000, [2]), point(9_000, [9])];

  it('returns the nearest point', () => assert.equal(findNearestPoint(points, 1_600)?.at, 2_000));

  it('returns undefined in a gap', () => assert.equal(findNearestPoint(points, 5_500), undefined));

  it('returns undefined without points', () => assert.equal(findNearestPoint([], 0), undefined));
});
