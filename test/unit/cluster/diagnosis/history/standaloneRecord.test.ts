import assert from 'node:assert/strict';
import {
  type PartitionFetches,
  StandaloneRecord,
} from '../../../../../src/cluster/diagnosis/history/standaloneRecord.ts';

describe('StandaloneRecord', () => {
  it('reports the latest delivery that contained messages', () => {
    const deliveries = [
      { offset: 3, until: 5, at: 20 },
      { offset: 0, until: 9, at: 10 },
      { offset: 7, until: 7, at: 30 },
    ];
    const fetches = deliveries.map((delivery, partition) => {
      const reader = { delivery, client: {}, connection: {}, isFetching: () => true };
      return [{ partition, reader } as unknown as PartitionFetches];
    });
    const { summary } = new StandaloneRecord(new Map(fetches.entries()), {
      now: 40,
      clock: { convert: (at) => at },
    });
    assert.deepEqual(summary.lastReceived, { partition: 0, firstOffset: 3, lastOffset: 4, at: 20 });
  });
});
