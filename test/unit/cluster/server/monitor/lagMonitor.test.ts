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

  for (const [title, progress, isMeasured] of [
    ['a consumer has not fetched yet', { isOwned: true, offsets: { end: 5 } }, true],
    ['messages wait for a first commit', { isOwned: true, offsets: { end: 5 }, waiting: 5 }, true],
    ['a consumer has started at the end', { isOwned: true, offsets: { end: 5 }, waiting: 0 }, false],
    ['a consumer has committed', { isOwned: true, offsets: { end: 5, committed: 1 }, waiting: 4 }, false],
    ['a partition has no consumer', { isOwned: false, offsets: { end: 5 } }, false],
  ] as const) {
    it(`${isMeasured ? 'measures' : 'does not measure'} unchanged logs if ${title}`, async () => {
      const monitor = new LagMonitor({ hashLogPositions: () => 1 });
      const partitions = [{ topic: 'orders', partition: 0, ...progress } as PartitionProgress];
      const source = { now: 0, getRange: () => undefined, countPartitions: () => 1 };
      monitor.onMeasured({ source, aheadMs: 0, groups: [], progress: [{ groupId: 'billing', partitions }] });
      await clock.advance(1_000);
      let hasMeasured = false;
      monitor.tick(() => {
        hasMeasured = true;
      });
      assert.equal(hasMeasured, isMeasured);
    });
  }
});
