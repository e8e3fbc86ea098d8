/** Tests which groups the history of a message lists, with which times and gaps. */
import assert from 'node:assert/strict';
import type { GroupState } from '../../../../../src/cluster/diagnosis/clusterState.ts';
import { listGroupRecords } from '../../../../../src/cluster/diagnosis/history/groupRecord.ts';
import { fakeGroup, fakeMember } from '../fakeCluster.ts';
import { HistoryScenario, repeat } from '../historyScenario.ts';
import { PlayedConnection } from '../playedConnection.ts';

const orders = { topic: 'orders', partition: 0 };
const refunds = { topic: 'refunds', partition: 0 };

describe('GroupRecord', () => {
  let scenario: HistoryScenario;
  beforeEach(() => {
    scenario = new HistoryScenario();
  });
  const listGroups = (groups: readonly GroupState[], offset = 0): readonly string[] =>
    listGroupRecords(orders, scenario.cluster.progress, groups).flatMap(
      (record) => record.read(offset, false)?.group ?? [],
    );

  it('exists for each group that reads the partition, sorted by ID', () => {
    new PlayedConnection(scenario, 'worker').readOffset('fetching').fetch(0);
    new PlayedConnection(scenario, 'monitor').readOffset('monitored');
    const groups = [
      fakeGroup('subscribed', [fakeMember('b', refunds), { ...fakeMember('a'), subscription: ['orders'] }]),
      fakeGroup('assigned', [{ ...fakeMember('a', refunds, orders), subscription: [] }]),
      fakeGroup(
        'committed',
        [],
        [
          { ...refunds, offset: 0 },
          { ...orders, offset: 0 },
        ],
      ),
      fakeGroup('unrelated', [], [{ ...refunds, offset: 1 }]),
    ];
    assert.deepEqual(listGroups(groups), ['assigned', 'committed', 'fetching', 'subscribed']);
  });

  it('omits later messages only for a stable group that reads other topics', () => {
    const moved = fakeGroup('moved', [fakeMember('a', refunds), fakeMember('b')], [{ ...orders, offset: 1 }]);
    const groups = [
      moved,
      { ...moved, groupId: 'moving', state: 'Assigning' },
      { ...moved, groupId: 'idle', members: [fakeMember('a')] },
    ];
    assert.deepEqual(listGroups(groups, 0), ['idle', 'moved', 'moving']);
    assert.deepEqual(listGroups(groups, 1), ['idle', 'moving']);
  });

  it('uses the offset that was last read or committed while the coordinator is down', () => {
    new PlayedConnection(scenario).readOffset('billing', 1).fetch(2, 3);
    scenario.expectStates('skipped 0, waiting 0, received 1');
    scenario.history.addCommit(orders, 'billing', 3, 0);
    scenario.expectStates('skipped 0, skipped 0 !, committed 1');
  });

  it('claims no skip if a connection that can belong to the group has lost its old deliveries', () => {
    new PlayedConnection(scenario).readOffset('billing', 0);
    new PlayedConnection(scenario).readOffset('audit', 0);
    new PlayedConnection(scenario).fetch(0, 1).fetch(2, 3);
    scenario.history.addCommit(orders, 'billing', 3, 0);
    const recorders = [...(scenario.history.find(orders)?.recorders.values() ?? [])];
    recorders.find(({ owner }) => typeof owner === 'number')?.log.shrink(1);
    scenario.expectStates('committed beyondHistory');
  });

  it('claims no deliveries for a share group', () => {
    scenario.cluster.groups = [{ ...fakeGroup('billing', [], [{ ...orders, offset: 1 }]), kind: 'share' }];
    scenario.expectStates('committed notRecorded, unknown notRecorded');
  });

  it('uses the position of a consumer without a commit', () => {
    scenario.start().fetch(1, 2).fetch(3, 3);
    scenario.cluster.groups = [fakeGroup('billing', [], [{ ...orders, offset: -1 }])];
    scenario.expectStates('skipped 0, received 1, skipped 0 !, waiting 0');
  });

  it('marks a skip between two commits of a group that has never fetched', () => {
    scenario.start().commit(1).commit(2);
    scenario.expectStates('skipped 0, skipped 0 !, waiting 0');
  });

  it('shows an aborted message as received by a read_uncommitted consumer', () => {
    scenario.markers = [0];
    new PlayedConnection(scenario).readOffset('billing').fetch(0, 1);
    scenario.expectStates('received 1');
  });

  it('has the times of the first delivery, the latest repeat and the commit that is in effect', () => {
    const consumer = scenario.start().fetch(0, 1);
    const receivedAt = scenario.cluster.now;
    consumer.commit(2).commit(0).fetch(0, 1).commit(2);
    const { now } = scenario.cluster;
    const record = scenario.findRecord();
    assert.partialDeepStrictEqual(record.read(0, false), {
      receivedAt,
      committedAt: now,
      repeat: { at: now },
    });
    assert.partialDeepStrictEqual(record.read(1, false), { state: 'skipped', committedAt: now });
  });

  it('has a gap for a connection with the client ID of a member, unless the member has its own', () => {
    new PlayedConnection(scenario).fetch(1, 2);
    const consumer = scenario.start().commit(0);
    scenario.expectStates('waiting 0, waiting ambiguousClient');
    consumer.fetch(0, 1);
    scenario.expectStates('received 1, waiting 0');
    consumer.disconnect();
    scenario.expectStates('received 1, waiting ambiguousClient');
  });

  for (const [clientCount, expected] of [
    [7, 'skipped 0 !'],
    [8, 'committed ambiguousClient'],
  ] as const) {
    it(`judges the fetch of an unknown client after ${clientCount} other clients have committed`, () => {
      scenario.start().fetch(0, 1).commit(2);
      new PlayedConnection(scenario, 'unknown').fetch(1, 2);
      new PlayedConnection(scenario).sendCommit('billing', 2);
      repeat(clientCount, (index) =>
        new PlayedConnection(scenario, `tool-${index}`).sendCommit('billing', 2).sendCommit('billing', 2),
      );
      scenario.expectStates(`committed 1, ${expected}`);
    });
  }

  it("ignores the fetches of Eddy's views, but not those of its group consumers", () => {
    scenario.start().commit(0).commit(1);
    new PlayedConnection(scenario, 'eddy', 'eddy').readOffset('billing').fetch(0, 1);
    new PlayedConnection(scenario, 'eddy-cli', 'eddy').heartbeat('audit');
    new PlayedConnection(scenario, 'eddy-cli', 'eddy').readOffset('audit').fetch(0, 1);
    scenario.expectStates('skipped 0 !');
    scenario.expectStates('received 1', 0, 'audit');
  });

  describe('for a connection that can belong to two groups', () => {
    function connect(): PlayedConnection {
      scenario.start('audit');
      scenario.start();
      return new PlayedConnection(scenario);
    }

    it('takes over its deliveries, repeats and start when its group becomes known', () => {
      const connection = connect().fetch(0, 1).fetch(0, 1).fetch(0, 1);
      scenario.expectStates('unknown ambiguousClient');
      assert.deepEqual(scenario.findRecord().listExceptions(), { spans: [], completeFrom: 1 });
      connection.heartbeat('billing').fetch(2, 3);
      scenario.expectStates('received 3 seek !, skipped 0 !, received 1');
      scenario.expectStates('waiting 0', 0, 'audit');
    });

    it('reports its repeats as soon as the group is known, without a further fetch', () => {
      connect().fetch(0, 1).fetch(0, 1).fetch(0, 1).heartbeat('billing');
      scenario.expectStates('received 3 seek !');
    });

    it('has no count for a message that the group has also received elsewhere', () => {
      connect().fetch(0, 1);
      new PlayedConnection(scenario).heartbeat('billing').fetch(0, 2);
      scenario.expectStates('unknown ambiguousClient, received 1');
    });

    it('reports that its list of skipped messages is incomplete', () => {
      connect().fetch(0, 2);
      scenario.start().commitAsNonMember(2);
      assert.deepEqual(scenario.findRecord().listExceptions(), { spans: [], completeFrom: 2 });
    });

    it('leaves a third group alone', () => {
      connect().fetch(0, 1);
      scenario.start('shipping').commit(0);
      scenario.expectStates('waiting 0', 0, 'shipping');
    });
  });
});
