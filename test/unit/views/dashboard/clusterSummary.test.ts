/** Tests which group the Groups view opens without a selection. */
import assert from 'node:assert/strict';
import type { ClusterInfo, GroupDetail } from '../../../../src/client/model.ts';
import type { PartitionProgress } from '../../../../src/cluster/diagnosis/progress/groupProgress.ts';
import { summarizeCluster } from '../../../../src/views/dashboard/clusterSummary.ts';
import { withProgress } from './withProgress.ts';

const cluster = { brokers: [], topics: [] } as unknown as ClusterInfo;
const input = { name: 'test', cluster, withoutMajority: false };

function createGroup(groupId: string, lag: number, progress: Partial<PartitionProgress> = {}): GroupDetail {
  const members = progress.status === 'stopped' ? [] : [{ assignment: [] }];
  const partitions = [{ topic: 'orders', partition: 0, committed: 0, lag }];
  return withProgress({ groupId, members, partitions } as unknown as GroupDetail, progress);
}

describe('the default group', () => {
  const stopped = createGroup('archive', 900, { status: 'stopped', isFine: false });
  const caughtUp = createGroup('billing', 0);
  const lagging = createGroup('mailer', 40);
  const failing = createGroup('stock', 1, { status: 'unassigned', isFine: false });
  const choose = (...groups: GroupDetail[]) => summarizeCluster({ ...input, groups }).defaultGroup;

  it('is a running group, preferably with a problem or lag', () => {
    assert.equal(choose(stopped, caughtUp, lagging, failing), 'stock');
    assert.equal(choose(stopped, caughtUp, lagging), 'mailer');
    assert.equal(choose(stopped, createGroup('coupons', 0), caughtUp), 'billing');
    assert.equal(choose(stopped), 'archive');
    assert.equal(choose(), undefined);
  });

  it('can be a group that reads without members', () => {
    assert.equal(choose(stopped, { ...caughtUp, members: [] }), 'billing');
    assert.equal(choose(stopped, { ...lagging, members: [] }), 'mailer');
  });

  it('is chosen in the same order among the readers of a topic', () => {
    const { readers } = summarizeCluster({ ...input, groups: [stopped, caughtUp, lagging] });
    assert.deepEqual(
      readers?.map(({ group }) => group),
      ['mailer', 'billing', 'archive'],
    );
  });

  it('is never outside the focus of a shared cluster', () => {
    const shared = { ...input, groups: [stopped, caughtUp, failing], topicsAt: 0 };
    assert.equal(
      summarizeCluster({ ...shared, focusedGroups: ['archive', 'billing'] }).defaultGroup,
      'billing',
    );
    assert.equal(summarizeCluster(shared).defaultGroup, undefined);
  });
});
