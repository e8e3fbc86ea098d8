import assert from 'node:assert/strict';
import { historySpanMs } from '../../../../../src/cluster/diagnosis/lag/lagSeries.ts';
import { LagHistory, type LagSample } from '../../../../../src/views/dashboard/groups/lagHistory.ts';

function sample(at: number, ends: LagSample['ends'], committed: LagSample['committed']): LagSample {
  return { at, ends, committed, lags: [], ages: [] };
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
});
