/** Tests the watch of retry and dead-letter topics during `publish --wait`. */
import assert from 'node:assert/strict';
import type { ClusterService } from '../../../../src/client/clusterService.ts';
import { brokerError } from '../../../../src/client/errors.ts';
import { errorCodes } from '../../../../src/formats/protocol/errors.ts';
import { FailureTopicWatch } from '../../../../src/services/outcomes/failureTopicWatch.ts';

describe('FailureTopicWatch', () => {
  it('reports a new dead letter of its topic to a user who may not read the history', async () => {
    let high = 4;
    const names = ['orders', 'orders-dlt', 'refunds', 'refunds-dlt'];
    const service = {
      eddy: async () => ({
        request: () => Promise.reject(brokerError(errorCodes.CLUSTER_AUTHORIZATION_FAILED)),
      }),
      metadata: async () => ({ topics: names.map((name) => ({ name })) }),
      offsets: async (topics: readonly string[]) =>
        topics.map((topic) => ({ topic, partition: 0, low: 0, high })),
    } as unknown as ClusterService;
    const watch = await FailureTopicWatch.start(service, 'orders');
    assert.deepEqual(await watch.listUnlinked(), []);
    high = 6;
    assert.deepEqual(await watch.listUnlinked(), [{ topic: 'orders-dlt', partition: 0, offset: 4 }]);
  });
});
