import assert from 'node:assert/strict';
import { TrafficBudget } from '../../../../../../src/services/clusters/live/scheduler/trafficBudget.ts';

describe('TrafficBudget', () => {
  const now = 1_000_000;

  for (const [title, requests, bytes, brokerCount, pauseMs] of [
    ['allows the traffic of two minutes in advance', 270, 3_000_000, 3, 0],
    ['allows 45 requests per broker and minute', 675, 0, 6, 30_000],
    ['gives one broker the requests of three', 270, 0, 1, 0],
    ['allows 1.5 MB per minute, regardless of the brokers', 0, 3_750_000, 6, 30_000],
    ['pauses the polls for at most one minute', 100_000, 900_000_000, 3, 60_000],
  ] as const) {
    it(title, () => {
      const budget = new TrafficBudget();
      budget.spend({ requests, bytes }, brokerCount, now);
      assert.equal(budget.availableAt - now, pauseMs);
    });
  }

  it('has a reserve while at most half of the advance is spent', () => {
    const budget = new TrafficBudget();
    budget.spend({ requests: 135, bytes: 0 }, 3, now);
    assert.equal(budget.hasReserve(now), true);
    budget.spend({ requests: 1, bytes: 0 }, 3, now);
    assert.deepEqual([budget.hasReserve(now), budget.hasReserve(now + 1_000)], [false, true]);
  });
});
