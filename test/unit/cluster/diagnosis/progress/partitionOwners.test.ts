/** Tests the progress of groups whose partitions have no owner, a changing one, or a manual consumer. */
import assert from 'node:assert/strict';
import type { GroupState, MemberState } from '../../../../../src/cluster/diagnosis/clusterState.ts';
import { isSuspectedStall } from '../../../../../src/cluster/diagnosis/progress/judgePartition.ts';
import { openTransaction } from '../../../../../src/cluster/diagnosis/rules/openTransaction.ts';
import { FakeCluster, fakeGroup, fakeMember } from '../fakeCluster.ts';
import { PlayedConnection } from '../playedConnection.ts';
import { readGroups, summarize } from '../summarizeGroup.ts';

const groupId = 'billing';
const orders = { topic: 'orders', partition: 0 };
const second = { topic: 'orders', partition: 1 };
const refunds = { topic: 'refunds', partition: 0 };
const app = fakeMember('app', orders);

describe('The owners of partitions', () => {
  let cluster: FakeCluster<unknown>;
  beforeEach(() => {
    cluster = new FakeCluster<unknown>(openTransaction);
    cluster.createTopic('orders', 3);
    cluster.createTopic('refunds');
    cluster.append(orders, {}, {}, {});
  });
  const connect = (clientId = 'app'): PlayedConnection => new PlayedConnection({ cluster }, clientId);
  const listFacts = (): unknown => readGroups(cluster)[0]?.partitions.map(({ fact }) => fact?.type);
  const leave = (): void =>
    cluster.observe({ type: 'memberRemoved', groupId, memberId: app.memberId, cause: 'left' });

  /** Returns the summary of the group in the given state, one second later. */
  function show(members: readonly MemberState[], offset?: number, changes: Partial<GroupState> = {}): string {
    const offsets = offset === undefined ? [] : [{ ...orders, offset }];
    cluster.groups = [{ ...fakeGroup(groupId, members, offsets), ...changes }];
    cluster.now += 1_000;
    return summarize(readGroups(cluster)[0]);
  }

  it('are missing for an unread partition with messages, except during a rebalance', () => {
    connect().heartbeat(groupId);
    assert.equal(show([app], 3), 'caught-up ✓ 0');
    cluster.append(second, {});
    assert.match(show([app], 3), /^unassigned \? orders-1: No member .* next metadata refresh/);
    assert.deepEqual(
      readGroups(cluster)[0]?.partitions.map(({ isOwned }) => isOwned),
      [true, false],
    );
    assert.match(show([app], 3, { state: 'Assigning' }), /^rebalancing 0/);
    assert.equal(show([], 3), 'stopped ? Has no members.');
  });

  it('are missing for a committed partition of a topic that is subscribed or partly assigned', () => {
    connect().heartbeat(groupId);
    for (const member of [
      { ...app, assignment: [refunds] },
      { ...fakeMember('app', second), subscription: [] },
    ])
      assert.match(show([member], 1), /^unassigned 2 orders-0: No member of the group reads/);
  });

  it('keep the lag of a partition without a commit until its next owner fetches', () => {
    const readLag = (owner: MemberState): unknown => {
      show([owner]);
      const [partition] = readGroups(cluster)[0]?.partitions ?? [];
      return partition?.isApproximate ? 'approximate' : partition?.waiting;
    };
    connect().heartbeat(groupId).readOffset(groupId).fetch(1, 3);
    assert.equal(readLag(app), 2);
    const next = fakeMember('next', orders);
    const connection = connect('next').heartbeat(groupId).readOffset(groupId);
    assert.equal(readLag(next), 2);
    cluster.append(orders, {});
    assert.equal(readLag(next), 3);
    connection.fetch(4);
    assert.equal(readLag(next), 0);
  });

  it('are not needed after the offsets or the topic were deleted', () => {
    show([], 1);
    show([]);
    assert.deepEqual(listFacts(), []);
    show([app]);
    cluster.topics = [];
    show([]);
    assert.deepEqual(listFacts(), []);
  });

  it('are not needed for a former subscription without a commit', () => {
    connect().heartbeat(groupId);
    show([app]);
    cluster.groups = [fakeGroup(groupId, [fakeMember('app', refunds)])];
    assert.deepEqual(
      readGroups(cluster)[0]?.partitions.map(({ topic }) => topic),
      ['refunds'],
    );
  });

  for (const isReported of [true, false]) {
    it(`are not needed after one of two listeners has stopped (reported: ${isReported})`, () => {
      const other = fakeMember('other', refunds);
      connect().heartbeat(groupId);
      connect('other').heartbeat(groupId);
      show([app, other], 1);
      if (isReported) leave();
      assert.equal(show([other], 1), 'caught-up ✓ 0');
    });
  }

  it('are missing in all partitions of a topic whose listener has failed in one', () => {
    const other = fakeMember('other', refunds);
    const offsets = [orders, second].map((partition) => ({ ...partition, offset: 0 }));
    connect('other').heartbeat(groupId);
    connect().heartbeat(groupId).readOffset(groupId, 0).fetch(0, 3);
    show([fakeMember('app', orders, second), other], 0, { offsets });
    leave();
    show([other], 0, { offsets });
    cluster.append(second, {}, {});
    assert.match(show([other], 0, { offsets }), /^unassigned 5 Left the group/);
    assert.deepEqual(listFacts(), ['departed', 'noOwner', undefined]);
  });

  it('do not determine the lag after a reset to an offset that is then deleted', () => {
    connect().heartbeat(groupId).readOffset(groupId, 3).fetch(3);
    show([app], 3);
    leave();
    assert.match(show([], 0), /^stopped 3/);
    cluster.ranges.set('orders-0', { start: 1, end: 3, lastStable: 3 });
    assert.match(show([], 0), /^stopped 2/);
    connect('latest').heartbeat(groupId).readOffset(groupId, 0).fetch(3);
    show([fakeMember('latest', orders)], 0);
    assert.equal(readGroups(cluster)[0]?.waiting, 0);
  });

  it('rebalance from the start of each rebalance, and name the awaited member', () => {
    const members = [fakeMember('other'), { ...app, isAwaited: true }];
    const rebalance = (): string => show(members, 3, { state: 'CompletingRebalance' });
    rebalance();
    assert.equal(rebalance(), 'rebalancing 0 Has been rebalancing since 1 s, and waits for app-1.');
    show(members, 3);
    connect().heartbeat(groupId);
    leave();
    assert.match(rebalance(), /since 4 s/);
    assert.match(show([], 3, { state: 'PreparingRebalance' }), /^rebalancing/);
  });

  it('are stopped in a group without partitions only when all members have disconnected', () => {
    const members = [fakeMember('app'), fakeMember('other')];
    connect().heartbeat(groupId).close();
    cluster.now += 10_000;
    const other = connect('other').heartbeat(groupId);
    assert.equal(show(members, 1), 'unassigned 2 Its members have no partitions.');
    other.close();
    cluster.now += 10_000;
    assert.match(show(members, 1), /^stopped 2 Disconnected .* at 10 s\.$/);
  });

  it('keep their note beside an idle member, and when they become silent', () => {
    const connection = connect().heartbeat(groupId).fetch(0, 3);
    assert.match(show([app, fakeMember('idle')], 0), /Received offset 0/);
    cluster.now += 11_000;
    assert.match(show([app], 0), /Received offset 0 .* sends no heartbeats\.$/);
    connection.fetch(0, 3).fetch(0, 3);
    cluster.now += 8_000;
    assert.match(show([app], 0), /repeatedly/);
    cluster.topics = [];
    assert.match(show([app], 0), /no leader/);
  });

  it('count as restarted only if they joined during the wait and then left the group', () => {
    cluster.reportsFetches = false;
    const isSuspected = (owner: string, others: readonly string[] = [], state = 'Stable'): boolean => {
      show([fakeMember(owner, orders), ...others.map((clientId) => fakeMember(clientId))], 0, { state });
      return cluster.progress.update(cluster, cluster.groups).waitingPartitions.some(isSuspectedStall);
    };
    assert.equal(isSuspected('a', ['idle']), false);
    assert.equal(isSuspected('b'), false);
    assert.equal(isSuspected('c', ['b']), false);
    assert.equal(isSuspected('d', [], 'PreparingRebalance'), false);
    assert.equal(isSuspected('d'), true);
  });

  describe('without a membership', () => {
    function stopMember(): PlayedConnection {
      const connection = connect().heartbeat(groupId).fetch(0);
      show([app], 0);
      leave();
      show([], 0);
      return connection;
    }

    it('are found by their commits, also after an offset reset by Eddy, and need not read all partitions', () => {
      cluster.append(second, {});
      connect('worker').readOffset(groupId).fetch(3).sendCommit(groupId, 3);
      new PlayedConnection({ cluster }, 'eddy', 'eddy').sendCommit(groupId, 3);
      assert.equal(show([], 3), 'caught-up ✓ 0');
      cluster.now += 7_000;
      assert.match(show([], 3), /^stopped/);
    });

    it('are not a client that fetches without the group', () => {
      connect('worker').fetch(3).sendCommit(groupId, 3);
      assert.match(show([], 3), /^stopped/);
    });

    it('are not the open connection of a former member, until it has committed twice', () => {
      const connection = stopMember();
      connect().readOffset(groupId, 0);
      connection.sendCommit(groupId, 1);
      show([], 1);
      assert.match(show([], 1), /^stopped/);
      show([], 3);
      assert.equal(show([], 3), 'caught-up ✓ 0');
    });

    it('are not a tool that resets the offset twice', () => {
      stopMember();
      connect('admin').sendCommit(groupId, 1);
      show([], 1);
      assert.match(show([], 3), /^stopped 0 Its last member left/);
    });

    it('are not a connection that can belong to another group', () => {
      stopMember();
      connect('worker').readOffset(groupId).readOffset('audit').fetch(0);
      assert.match(show([], 0), /^stopped/);
    });

    it('are not a client that has read the offset while the group had a member', () => {
      show([app], 0);
      const worker = connect('worker').readOffset(groupId);
      stopMember();
      worker.fetch(0);
      assert.match(show([], 0), /^stopped/);
    });

    it('are missing for the other partitions of a former member', () => {
      show([fakeMember('app', orders, second)], 3);
      connect('worker').readOffset(groupId).fetch(3);
      show([], 3);
      assert.deepEqual(listFacts(), [undefined, 'noOwner']);
    });

    it('are reported if two of them commit in turn, unlike Eddy or the connections of a member', () => {
      show([], 3);
      const worker = connect().readOffset(groupId).fetch(3);
      const commitAround = (other: PlayedConnection): void => {
        for (const connection of [worker, other, worker]) connection.sendCommit(groupId, 3);
      };
      commitAround(new PlayedConnection({ cluster }, 'eddy', 'eddy'));
      assert.equal(show([], 3), 'caught-up ✓ 0');
      commitAround(connect());
      assert.match(show([], 3), /^caught-up 0 orders-0: Several consumers/);
      worker.heartbeat(groupId);
      assert.equal(show([app], 3), 'caught-up ✓ 0');
    });

    it('are stopped on another Kafka 30 seconds after their commits', () => {
      cluster.reportsFetches = false;
      for (const offset of [1, 2, 3]) show([], offset);
      cluster.now += 28_000;
      assert.equal(show([], 3), 'caught-up ✓ 0');
      assert.match(show([], 3), /^stopped/);
    });
  });
});
