import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import {
  fitSpanMs,
  listTicks,
  listTimeTicks,
  nextScale,
  spreadLabels,
} from '../../../../webview/groups/scale.ts';

describe('chart scale', () => {
  it('has two to five round ticks that cover the highest value', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: 10_000_000 }), (highest) => {
        const scale = nextScale(undefined, highest, 0);
        const ticks = listTicks(scale);
        assert.ok(scale.top >= highest);
        assert.ok(ticks.length >= 2 && ticks.length <= 5, `${highest}: ${ticks.join(' ')}`);
        assert.ok(/^[125]0*$/.test(String(scale.step)), String(scale.step));
        assert.equal(ticks.at(-1), scale.top);
      }),
    );
  });

  it('chooses the expected ticks for sample values', () => {
    assert.deepEqual(listTicks(nextScale(undefined, 1_247, 0)), [0, 500, 1_000, 1_500]);
    assert.deepEqual(listTicks(nextScale(undefined, 0, 0)), [0, 1, 2, 3, 4]);
    assert.deepEqual(listTicks(nextScale(undefined, 0.7, 0, 1)), [0, 1]);
  });

  it('grows immediately and shrinks only after 30 s', () => {
    const large = nextScale(nextScale(undefined, 40, 0), 900, 1_000);
    assert.equal(large.top, 1_000);
    const waiting = nextScale(large, 40, 2_000);
    assert.equal(waiting.top, 1_000);
    assert.equal(nextScale(waiting, 40, 31_999).top, 1_000);
    assert.equal(nextScale(waiting, 40, 32_000).top, 40);
  });

  it('cancels a pending shrink when the range is needed again', () => {
    const waiting = nextScale(nextScale(undefined, 900, 0), 40, 1_000);
    const needed = nextScale(waiting, 950, 20_000);
    assert.equal(nextScale(needed, 40, 40_000).top, 1_000);
  });
});

describe('time axis', () => {
  const point = (at: number, total: number | null) => ({ at, total, lags: [total] });

  it('keeps its start at the first known lag while it grows', () => {
    const points = [point(0, null), point(5_000, 0), point(6_000, 9)];
    for (const now of [30_000, 66_000, 390_000]) assert.equal(now - fitSpanMs(points, now), 5_000);
  });

  it('includes the join that precedes the first known lag, but no older event', () => {
    const points = [point(60_000, 0)];
    assert.equal(fitSpanMs(points, 100_000, [{ at: 1_000 }, { at: 57_000 }, { at: 59_000 }]), 43_000);
    assert.equal(fitSpanMs(points, 100_000, [{ at: 1_000 }, { at: 70_000 }]), 40_000);
  });

  it('covers the rates and events of a group whose lag is never known', () => {
    assert.equal(fitSpanMs([point(0, null)], 90_000), 90_000);
  });

  it('covers at least 20 s', () => {
    assert.equal(fitSpanMs([], 7_000), 20_000);
    assert.equal(fitSpanMs([point(5_000, 1)], 7_000), 20_000);
  });

  it('labels round times that have room', () => {
    assert.deepEqual(listTimeTicks(7_000, 390_000, 430), [120_000, 240_000]);
    assert.deepEqual(listTimeTicks(7_000, 391_000, 430), [120_000, 240_000]);
    assert.deepEqual(listTimeTicks(7_000, 47_000, 800), [20_000, 30_000, 40_000]);
    assert.deepEqual(listTimeTicks(0, 900_000, 200), []);
  });
});

describe('spreadLabels', () => {
  it('separates labels, keeping them in order and within bounds', async () => {
    const anyPositions = fc.array(fc.float({ min: 0, max: 200, noNaN: true }), { maxLength: 12 });
    await fc.assert(
      fc.property(anyPositions, (positions) => {
        const placed = spreadLabels(positions, 16, 200);
        const inOrder = positions
          .map((_, index) => index)
          .sort((a, b) => (positions[a] ?? 0) - (positions[b] ?? 0));
        inOrder.forEach((index, rank) => {
          const before = inOrder[rank - 1];
          assert.ok((placed[index] ?? 0) >= -1e-6 && (placed[index] ?? 0) <= 200 + 1e-6);
          assert.ok(before === undefined || (placed[index] ?? 0) - (placed[before] ?? 0) >= 16 - 1e-6);
        });
      }),
    );
  });

  it('leaves labels in place when there is room', () => {
    assert.deepEqual(spreadLabels([190, 20, 100], 16, 200), [190, 20, 100]);
  });

  it('spaces labels evenly when there is not enough room', () => {
    assert.deepEqual(spreadLabels([0, 0, 0, 0, 0], 100, 200), [0, 50, 100, 150, 200]);
  });
});
