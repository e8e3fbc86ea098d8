import assert from 'node:assert/strict';
import type { ClusterService } from '../../../src/client/clusterService.ts';
import { readInOrder } from '../../../src/client/consume/readInOrder.ts';
import { record } from '../dashboard/messages/recordFixtures.ts';

describe('readInOrder', () => {
  it('reads ahead only after the first message has been delivered', async () => {
    const records = [record(0, { timestamp: 20 }), record(0, { partition: 1, timestamp: 10 })];
    const ranges = records.map(({ topic, partition }) => ({ topic, partition, offset: 0, until: 9 }));
    const fetchable: string[] = [];
    const read: ClusterService['read'] = async (_options, handlers) => {
      for (const received of records) {
        await handlers.onRecords([received]);
        fetchable.push(
          ranges
            .filter((range) => handlers.shouldFetch?.(range))
            .map(({ partition }) => partition)
            .join(),
        );
      }
      return { done: Promise.resolve(), pause() {}, resume() {}, async close() {} };
    };
    await readInOrder({ read }, ranges, () => true);
    assert.deepEqual(fetchable, ['1', '0,1']);
  });
});
