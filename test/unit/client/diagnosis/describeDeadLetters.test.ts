import assert from 'node:assert/strict';
import type { ClusterService } from '../../../../src/client/clusterService.ts';
import { describeDeadLetters } from '../../../../src/client/diagnosis/describeDeadLetters.ts';

describe('describeDeadLetters', () => {
  it('gives no count or mismatch for a topic with a partition that could not be read', async () => {
    const partition = { topic: 'orders-dlt', partition: 0 };
    const topics = ['orders-dlt', 'orders.DLT'].map((name) => ({ name, partitions: [{}, {}] }));
    const responses = {
      messageCounts: { counts: [{ ...partition, count: 2 }] },
      failures: { overview: { topics: [], earlyCommitters: [] }, now: 0 },
    };
    const service = {
      metadata: async () => ({ topics }),
      offsets: async () => [{ ...partition, low: 0, high: 2 }],
      eddy: async () => ({ request: async (_: unknown, type: keyof typeof responses) => responses[type] }),
      describeGroups: async () => [],
      read: () => Promise.reject(new Error('timed out')),
    } as unknown as ClusterService;
    const references = [{ name: 'orders.DLT', act: 'reads', path: 'Listener.java', line: 0 }];
    assert.deepEqual(await describeDeadLetters(service, [], async () => ({ references })), [
      'Dead letters were not counted in orders-dlt, orders.DLT, because some partitions could not be read.',
    ]);
  });
});
