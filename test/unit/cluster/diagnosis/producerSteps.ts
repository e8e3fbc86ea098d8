/** The activity of a producer, for the tests of rules. */
import type { Rejected } from '../../../../src/cluster/diagnosis/events.ts';
import { type FakeCluster, fakeClient } from './fakeCluster.ts';

export const batch = {
  type: 'batchSent',
  topic: 'orders',
  partition: 0,
  messageCount: 1,
  sizeBytes: 80,
  acks: -1,
  producerId: -1,
} as const;
export const shop = fakeClient('shop', 'kafkajs');

/** Rejects one request every 2 s. */
export function reject<Evidence>(
  cluster: FakeCluster<Evidence>,
  times: number,
  fields: Partial<Rejected>,
): void {
  for (let count = 0; count < times; count++) {
    cluster.observe({
      type: 'rejected',
      client: shop,
      api: 'Metadata',
      error: 'UNKNOWN_TOPIC_OR_PARTITION',
      ...fields,
    });
    cluster.run(2);
  }
}
