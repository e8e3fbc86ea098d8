/** Tests the path from the polls of a shared cluster to the rows of the Consumer Groups view. */
import assert from 'node:assert/strict';
import { needsAttention } from '../../../../src/cluster/diagnosis/progress/needsAttention.ts';
import type { StoredRecord } from '../../../../src/formats/messages/message.ts';
import type { PolledGroup } from '../../../../src/services/clusters/live/clusterSnapshot.ts';
import type { LiveCluster } from '../../../../src/services/clusters/live/liveCluster.ts';
import { getTreeDemand } from '../../../../src/views/sidebar/treeDemand.ts';
import { arrangeGroups, defaultViewOptions } from '../../../../src/views/sidebar/viewOptions.ts';
import { useFakeClock } from '../../fakeClock.ts';
import { advanceSeconds, LiveHarness } from '../../services/clusters/live/liveHarness.ts';
import { SharedClusterFake } from '../../services/clusters/live/scheduler/sharedClusterFake.ts';

const messageIntervalMs = 2_500;
const commitIntervalMs = 5_000;

describe('a group that stalls outside the focus', () => {
  useFakeClock();
  let fake: SharedClusterFake;
  let live: LiveCluster;
  let startedAt: number;

  beforeEach(async () => {
    startedAt = Date.now();
    fake = Object.assign(new SharedClusterFake(2, 2), { hasMembers: true, committed: 0, end: 0 });
    fake.states.set('g1', 'Stable');
    fake.service.read = async (request, listener) => {
      assert.ok('ranges' in request);
      const records = request.ranges.map(({ topic, partition, offset }) => {
        const timestamp = startedAt + (offset + 1) * messageIntervalMs;
        return { topic, partition, offset, timestamp, storedSize: 1_000 } as StoredRecord;
      });
      listener.onRecords(records);
      return { done: Promise.resolve(), close: async () => {} } as never;
    };
    ({ live } = new LiveHarness(fake));
    await live.focus.setPatterns(['t0']);
    live.watch((topics, groups) => getTreeDemand(live.focus, topics, groups));
  });
  afterEach(() => live.dispose());

  async function runTraffic(seconds: number, consumer: 'committing' | 'stalled'): Promise<void> {
    for (let second = 0; second < seconds; second++) {
      await advanceSeconds(1);
      const elapsedMs = Date.now() - startedAt;
      fake.end = Math.floor(elapsedMs / messageIntervalMs);
      if (consumer === 'committing' && elapsedMs % commitIntervalMs === 0) fake.committed = fake.end;
    }
  }

  function findRow(): PolledGroup | undefined {
    const { cluster, groups } = live.snapshot ?? assert.fail('The cluster has not been polled.');
    const options = { ...defaultViewOptions, focus: live.focus.select(cluster.topics, groups) };
    return arrangeGroups(groups, options).visible.find(({ groupId }) => groupId === 'g1');
  }

  // These times cover every position of the last commit between two rounds.
  for (const seconds of [40, 45, 50, 55, 60, 65, 70, 75]) {
    it(`is listed within 30 s of its last commit at ${seconds} s, until it commits again`, async () => {
      await runTraffic(seconds, 'committing');
      assert.equal(findRow(), undefined);
      await runTraffic(30, 'stalled');
      assert.equal(findRow()?.progress?.status, 'not-committing');
      await runTraffic(16, 'committing');
      assert.equal(findRow(), undefined);
    });
  }

  it('has no warning while a slow batch can explain the wait', async () => {
    await runTraffic(40, 'committing');
    await runTraffic(30, 'stalled');
    const progress = findRow()?.progress;
    assert.deepEqual([progress?.fact?.type, needsAttention(progress)], ['slowOrBlocked', false]);
  });
});
