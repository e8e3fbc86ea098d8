import assert from 'node:assert/strict';
import type { LagPoint } from '../../../../src/views/dashboard/dashboardProtocol.ts';
import {
  findNearestPoint,
  selectDrawnPartitions,
  toLagColumns,
  toTimeLagPoints,
} from '../../../../webview/groups/series.ts';

function point(at: number, lags: readonly (number | null)[]): LagPoint {
  return {
    at,
    lags,
    ages: lags.map((lag) => (lag === null ? null : lag * 500)),
    total: lags.reduce<number>((sum, lag) => sum + (lag ?? 0), 0),
    produced: 1,
    consumed: 2,
  };
}

describe('toLagColumns', () => {
  it('returns seconds, totals, a line per partition and rates', () => {
    const columns = toLagColumns([point(1_000, [1, 2]), point(2_000, [3, null])]);
    assert.deepEqual(columns.x, [1, 2]);
    assert.deepEqual(columns.total, [3, 3]);
    assert.deepEqual(columns.lines, [
      { partition: 0, values: [1, 3] },
      { partition: 1, values: [2, null] },
    ]);
    assert.equal(columns.others, undefined);
    assert.deepEqual(
      [columns.produced, columns.consumed],
      [
        [1, 1],
        [2, 2],
      ],
    );
  });

  it('inserts a gap where polling paused', () => {
    const columns = toLagColumns([point(1_000, [1]), point(2_000, [1]), point(60_000, [9])]);
    assert.deepEqual(columns.total, [1, 1, null, 9]);
    assert.deepEqual(columns.lines[0]?.values, [1, 1, null, 9]);
    assert.deepEqual(columns.produced, [1, 1, null, 1]);
  });

  it('adds lines when the topic gains partitions', () => {
    const columns = toLagColumns([point(1_000, [1]), point(2_000, [1, 5])]);
    assert.deepEqual(columns.lines[1]?.values, [null, 5]);
  });

  it('draws the five partitions with the most lag, and the rest as a band', () => {
    const lags = Array.from({ length: 20 }, (_, partition) => partition);
    const columns = toLagColumns([point(1_000, lags)]);
    assert.deepEqual(
      columns.lines.map((line) => line.partition),
      [15, 16, 17, 18, 19],
    );
    assert.deepEqual(columns.others, { low: [0], high: [14] });
    assert.equal(selectDrawnPartitions([point(0, lags)], 12).length, 12);
  });
});

describe('toTimeLagPoints', () => {
  it('uses ages as lags and the highest age as the total', () => {
    const [first, second] = toTimeLagPoints([point(1_000, [1, 4, null]), point(2_000, [null])]);
    assert.deepEqual([first?.lags, first?.total], [[0.5, 2, null], 2]);
    assert.equal(second?.total, null);
  });
});

describe('findNearestPoint', () => {
  const points = [point(1_000, [1]), point(2_000, [2]), point(9_000, [9])];

  it('returns the nearest point', () => assert.equal(findNearestPoint(points, 1_600)?.at, 2_000));

  it('returns undefined in a gap', () => assert.equal(findNearestPoint(points, 5_500), undefined));

  it('returns undefined without points', () => assert.equal(findNearestPoint([], 0), undefined));
});
