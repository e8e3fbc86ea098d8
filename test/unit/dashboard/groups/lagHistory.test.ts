import assert from 'node:assert/strict';
import fc from 'fast-check';
import {
  estimateTimeLag,
  estimateTimeLagSeries,
  getPartitionLag,
  getTotalLag,
  historySpanMs,
  LagHistory,
  type LagSample,
} from '../../../../src/dashboard/groups/lagHistory.ts';

function sample(
  at: number,
  ends: LagSample['ends'],
  committed: LagSample['committed'],
  starts: LagSample['starts'] = [],
): LagSample {
  return { at, starts, ends, committed };
}

describe('LagHistory', () => {
  it('retains exactly fifteen minutes of samples', () => {
    const history = new LagHistory();
    for (let at = 1; at <= historySpanMs + 10_001; at += 1_000) {
      history.add(sample(at, [at], [at]));
    }
    assert.equal(history.samples[0]?.at, 10_001);
    assert.equal(history.samples.at(-1)?.at, historySpanMs + 10_001);
  });

  it('resets when the topic is re-created', () => {
    const history = new LagHistory();
    history.add(sample(1_000, [500, 400], [500, 400]));
    history.add(sample(2_000, [3, 0], [undefined, undefined]));
    assert.equal(history.samples.length, 1);
  });

  it('tolerates a new leader whose high watermark is slightly behind', () => {
    const history = new LagHistory();
    history.add(sample(1_000, [500, 400], [500, 400]));
    history.add(sample(2_000, [498, 400], [500, 400]));
    assert.equal(history.samples.length, 2);
  });

  it('keeps one sample per timestamp', () => {
    const history = new LagHistory();
    history.add(sample(1_000, [1], [1]));
    history.add(sample(2_000, [1], [1]));
    history.add(sample(2_000, [5], [1]));
    assert.equal(history.samples.length, 2);
  });

  it('resets when the clock is set back', () => {
    const history = new LagHistory();
    history.add(sample(9_000, [1], [1]));
    history.add(sample(2_000, [1], [1]));
    assert.deepEqual(
      history.samples.map((lagSample) => lagSample.at),
      [2_000],
    );
  });

  it('counts only readable messages, and has no lag without a commit or beyond the end', () => {
    assert.equal(getPartitionLag(sample(0, [100], [0], [50]), 0), 50);
    assert.equal(getPartitionLag(sample(0, [5], [7]), 0), undefined);
    assert.equal(getPartitionLag(sample(0, [5], [undefined]), 0), undefined);
    assert.equal(getPartitionLag(sample(0, [undefined], [3]), 0), undefined);
  });

  it('sums the known lags', () => {
    assert.equal(getTotalLag(sample(0, [5, 9, 4], [2, undefined, 4])), 3);
    assert.equal(getTotalLag(sample(0, [5], [undefined])), undefined);
  });
});

describe('estimateTimeLag', () => {
  const samples = [0, 1, 2, 3, 4].map((second) =>
    sample(second * 1_000, [100 + second * 10], [100 + second * 4]),
  );

  it('interpolates the time since the end offset passed the committed offset', () => {
    // 116 is committed at 4 s; the end was 110 at 1 s and 120 at 2 s.
    assert.deepEqual(estimateTimeLag(samples, 0), { milliseconds: 2_400, atLeast: false });
  });

  it('returns zero for a share group without lag', () => {
    const done = samples.map((lagSample) => ({ ...lagSample, lags: [0] }));
    assert.deepEqual(estimateTimeLag(done, 0), { milliseconds: 0, atLeast: false });
    assert.deepEqual(estimateTimeLagSeries(done, 0), [0, 0, 0, 0, 0]);
  });

  it('returns zero without lag', () => {
    assert.deepEqual(estimateTimeLag([sample(0, [5], [5]), sample(1_000, [9], [9])], 0), {
      milliseconds: 0,
      atLeast: false,
    });
  });

  it('returns a lower bound if the lag predates the first sample', () => {
    const late = [sample(0, [50], [10]), sample(7_000, [50], [10])];
    assert.deepEqual(estimateTimeLag(late, 0), { milliseconds: 7_000, atLeast: true });
  });

  it('measures from the oldest retained message', () => {
    // The log now starts at offset 120, which the end offset reached at 2 s.
    const truncated = samples.with(4, sample(4_000, [140], [116], [120]));
    assert.deepEqual(estimateTimeLag(truncated, 0), { milliseconds: 2_000, atLeast: false });
    assert.equal(estimateTimeLagSeries(truncated, 0).at(-1), 2_000);
  });

  it('returns undefined without a commit', () => {
    assert.equal(estimateTimeLag([sample(0, [5], [undefined])], 0), undefined);
    assert.equal(estimateTimeLag([], 0), undefined);
  });
});

describe('estimateTimeLagSeries', () => {
  const steps = fc.array(
    fc.record({
      more: fc.nat({ max: 5 }),
      read: fc.nat({ max: 6 }),
      isReset: fc.nat({ max: 9 }).map((roll) => roll === 0),
      isMissing: fc.nat({ max: 9 }).map((roll) => roll === 0),
    }),
    { maxLength: 30 },
  );

  it('matches estimateTimeLag at every sample, even after an offset reset', () => {
    fc.assert(
      fc.property(steps, (generated) => {
        let [end, committed] = [0, 0];
        const samples = generated.map(({ more: produced, read, isReset, isMissing }, index) => {
          end += produced;
          committed = isReset ? 0 : Math.min(end, committed + read);
          return sample(index * 1_000, [isMissing ? undefined : end], [committed]);
        });
        assert.deepEqual(
          estimateTimeLagSeries(samples, 0),
          samples.map((_, index) => estimateTimeLag(samples.slice(0, index + 1), 0)?.milliseconds ?? null),
        );
      }),
    );
  });
});
