import assert from 'node:assert/strict';
import { ClusterInspector } from '../../../../../src/cluster/broker/clusterInspector.ts';
import type { PartitionProgress } from '../../../../../src/cluster/diagnosis/progress/groupProgress.ts';
import { LagMonitor } from '../../../../../src/cluster/server/monitor/lagMonitor.ts';
import { useFakeClock } from '../../../fakeClock.ts';
import { TestCluster } from '../../broker/testCluster.ts';

describe('LagMonitor', () => {
  const clock = useFakeClock();

  it('measures again only after a change in a topic that a group reads', async () => {
    const test = TestCluster.started();
    for (const topic of ['orders', 'unread']) test.createTopic(topic, [[1]]);
    const monitor = new LagMonitor(new ClusterInspector(test.cluster));
    const partitions = [{ topic: 'orders', partition: 0 } as PartitionProgress];
    const source = { now: 0, getRange: () => undefined, countPartitions: () => 1 };
    const measured: string[] = [];
    monitor.onMeasured({ source, aheadMs: 0, groups: [], progress: [{ groupId: 'billing', partitions }] });
    await clock.advance(1_000);
    for (const topic of ['unread', 'orders']) {
      test.produce(1, topic, ['a']);
      monitor.tick(() => measured.push(topic));
    }
    assert.deepEqual(measured, ['orders']);
  });
});
