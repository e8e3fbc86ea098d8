import assert from 'node:assert/strict';
import { describeOfflineTopics } from '../../../../src/client/diagnosis/describeOfflineTopics.ts';
import { createSnapshot, orders } from '../../views/sidebar/support.ts';

describe('describeOfflineTopics', () => {
  it('names a topic only while its leader is down', () => {
    const { cluster } = createSnapshot();
    assert.deepEqual(describeOfflineTopics(cluster), []);
    const brokers = cluster.brokers.map((broker) => ({ ...broker, unreachable: true }));
    assert.ok(describeOfflineTopics({ ...cluster, brokers })[0]?.includes(orders));
  });
});
