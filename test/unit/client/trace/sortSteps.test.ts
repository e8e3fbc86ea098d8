/** Tests the order of the steps of a trace. */
import assert from 'node:assert/strict';
import { sortSteps } from '../../../../src/client/trace/sortSteps.ts';
import { record } from '../../views/dashboard/messages/recordFixtures.ts';

describe('sortSteps', () => {
  it('puts the result of a join after the input whose timestamp it has copied', () => {
    const records = [
      record(1, { topic: 'orders', timestamp: 30 }),
      record(0, { topic: 'stock-orders', timestamp: 30 }),
      record(0, { topic: 'payment-orders', timestamp: 20 }),
      record(0, { topic: 'orders', timestamp: 10 }),
    ];
    const steps = sortSteps(records.map((stored) => ({ record: stored, matchedIn: 'key' })));
    assert.deepEqual(
      steps.map((step) => step.record.topic),
      ['orders', 'payment-orders', 'stock-orders', 'orders'],
    );
  });
});
