import assert from 'node:assert/strict';
import type { ClusterService } from '../../../../src/client/clusterService.ts';
import { describeLateStarts } from '../../../../src/client/diagnosis/describeLateStarts.ts';

describe('describeLateStarts', () => {
  it("omits the readers of a worker's topics", async () => {
    const clients = [
      { clientId: 'workers-statuses', lateStart: { topic: 'health', partition: 0, offset: 4 } },
      { clientId: 'order-statuses', lateStart: { topic: 'orders', partition: 0, offset: 4 } },
    ];
    const control = { request: async () => ({ list: { clients } }) };
    const service = { eddy: async () => control } as unknown as ClusterService;
    const connect = { connectors: [], workerTopics: [{ topic: 'health', role: 'status' }] } as const;
    assert.deepEqual(await describeLateStarts(service, connect), [
      'Client "order-statuses": no group. Started at offset 4 of orders-0, and has received nothing.',
    ]);
  });
});
