/** Tests the status, lag and note of a group on a cluster that reports the activity of its clients. */
import assert from 'node:assert/strict';
import { MemberIndex } from '../../../../src/cluster/diagnosis/progress/memberIndex.ts';
import { openTransaction } from '../../../../src/cluster/diagnosis/rules/openTransaction.ts';
import { ConsumerScenario, orders } from './consumerScenario.ts';
import { FakeCluster, fakeClient, fakeGroup, fakeMember } from './fakeCluster.ts';
import { readGroups, summarize, summarizeAfter } from './summarizeGroup.ts';

describe('ProgressModel', () => {
  const createScenario = (count: number) => new ConsumerScenario('java').publish(count).start();

  it('reports a consumer that has received its first message and commits nothing', () => {
    const scenario = createScenario(1).fetch(0);
    const note = 'orders-0: Received offset 0 at 0 s, and has committed nothing.';
    assert.equal(summarizeAfter(scenario, 14, 'blocked'), `reading 1 ${note}`);
    assert.equal(summarizeAfter(scenario, 1, 'blocked'), `not-committing 1 ${note}`);
    assert.equal(readGroups(scenario.cluster)[0]?.partitions[0]?.position, 1);
    assert.equal(summarizeAfter(scenario.commit(1), 0), 'caught-up ✓ 0');
  });

  it('waits for the longer commit interval of Kafka Streams', () => {
    const scenario = createScenario(1).fetch(0);
    scenario.kind = 'streams';
    assert.match(summarizeAfter(scenario, 39), /^reading 1/);
    assert.match(summarizeAfter(scenario, 1), /^not-committing 1/);
  });

  it('shows a check mark for a group with lag only while its commits advance', () => {
    const scenario = createScenario(5).fetch(0);
    scenario.run(1);
    assert.equal(summarizeAfter(scenario.commit(2), 5), 'reading ✓ 3');
    assert.match(summarizeAfter(scenario, 11), /^not-committing 3 A consumer has received 3 messages/);
  });

  it('counts every attempt at a message in the middle of a batch, and remembers that it was passed', () => {
    const scenario = createScenario(5)
      .fetch(0)
      .commit(2)
      .fetch(...Array(9).fill(2));
    assert.equal(
      summarizeAfter(scenario, 1),
      'retrying 3 orders-0: Received offset 2 repeatedly (10 times), and has not committed it.',
    );
    scenario.fetch(3, 5).commit(5);
    assert.equal(
      summarizeAfter(scenario, 1),
      'caught-up 0 orders-0: Received offset 2 repeatedly (10 times), then committed past it.',
    );
    assert.equal(summarizeAfter(scenario, 300), 'caught-up ✓ 0');
  });

  it('counts the deliveries to a consumer that crashes and starts again', () => {
    const scenario = createScenario(1).fetch(0).stop().start().fetch(0).stop().start().fetch(0);
    assert.match(
      summarizeAfter(scenario, 1),
      /^retrying 1 orders-0: Received offset 0 repeatedly \(3 times\)/,
    );
  });

  it('does not count replays after offset resets as retries', () => {
    const scenario = createScenario(1);
    for (let replay = 0; replay < 4; replay++) {
      assert.match(summarizeAfter(scenario.fetch(0), 1), /^reading/);
      scenario.commit(1).stop().run(1);
      scenario.commit(0).run(1);
      scenario.start();
    }
  });

  it('counts from where a consumer without a commit has started', () => {
    const scenario = createScenario(3).fetch(3);
    const note = 'orders-0: Started at offset 3. Earlier messages that it has not received: 3.';
    assert.equal(summarizeAfter(scenario, 60), `caught-up ✓ 0 ${note}`);
    assert.match(summarizeAfter(scenario.publish(2), 1), /^reading 2/);
    assert.equal(summarizeAfter(scenario.stop(), 1), 'stopped 2 Its last member left at 61 s.');
  });

  it('distinguishes a consumer that does not fetch', () => {
    const scenario = createScenario(3);
    const unknown = 'reading ? orders-0: Has neither fetched nor committed, so its lag is unknown.';
    assert.equal(summarizeAfter(scenario, 1), unknown);
    const note = 'orders-0: Has not fetched offset 1, which has waited since 1 s.';
    assert.equal(summarizeAfter(scenario.commit(1), 15), `not-committing 2 ${note}`);
  });

  it('ignores markers, and reports an open transaction only when it lasts', () => {
    const scenario = createScenario(2).fetch(0).commit(2);
    const { cluster } = scenario;
    cluster.ranges.set('orders-0', { start: 0, end: 3, lastStable: 3 });
    assert.equal(summarizeAfter(scenario, 60), 'caught-up ✓ 0');
    cluster.ranges.set('orders-0', { start: 0, end: 4, lastStable: 3 });
    cluster.openTransactions = [{ transactionalId: 'tx', startedAt: cluster.now, partitions: [orders] }];
    assert.equal(summarizeAfter(scenario, 9), 'reading ✓ 0');
    const note = 'orders-0: Waits for the transaction of tx, which has been open since 60 s.';
    assert.equal(summarizeAfter(scenario, 1), `waiting-for-transaction 0 ${note}`);
    // The consumer cannot read the messages behind the transaction, so they do not make it late.
    cluster.ranges.set('orders-0', { start: 0, end: 44, lastStable: 3 });
    assert.match(summarizeAfter(scenario, 120), /^waiting-for-transaction ~?40 /);
  });

  it('reports a killed consumer before its session expires', () => {
    const scenario = createScenario(1).fetch(0).commit(1).kill();
    const note = 'Disconnected without leaving the group. Its last heartbeat was at 0 s.';
    assert.equal(summarizeAfter(scenario, 8, 'silent'), `stopped 0 ${note}`);
  });

  it('reports a member of a stored cluster as stopped until it connects', () => {
    const cluster = new FakeCluster(openTransaction);
    cluster.createTopic('orders');
    cluster.groups = [fakeGroup('payment', [fakeMember('app', orders)], [{ ...orders, offset: 0 }])];
    const note = 'Was a member before the cluster started, and has not connected since.';
    assert.equal(summarize(readGroups(cluster)[0]), `stopped 0 ${note}`);
    cluster.sendHeartbeats();
    assert.equal(summarize(readGroups(cluster)[0]), 'caught-up ✓ 0');
  });

  it('reports that a rebalance waits for a killed consumer', () => {
    const scenario = createScenario(1).fetch(0).commit(1).kill();
    scenario.run(8, 'silent');
    const { cluster } = scenario;
    cluster.groups = cluster.groups.map((group) => ({
      ...group,
      state: 'PreparingRebalance',
      members: group.members.map((member) => ({ ...member, isAwaited: true })),
    }));
    assert.match(summarize(readGroups(cluster)[0]), /waits for \S+, which has disconnected without leaving/);
  });

  it('follows a member that joins on a second connection, and then closes it', () => {
    const members = new MemberIndex();
    const [heartbeats, joins] = [fakeClient('app', 'go', 1), fakeClient('app', 'go', 2)];
    const activity = { type: 'memberActive', groupId: 'billing', memberId: 'app-1' } as const;
    members.observe({ ...activity, client: heartbeats, at: 0 });
    members.observe({ ...activity, client: joins, at: 1_000 });
    members.observe({ type: 'disconnected', client: joins, at: 2_000 });
    members.observe({ ...activity, client: heartbeats, at: 30_000 });
    assert.equal(members.findStopTime('app-1', 30_000), undefined);
    assert.ok(members.isRunning('app-1', 30_000));
  });

  it('does not count the time without a consumer', () => {
    const scenario = createScenario(2).fetch(0).commit(1).stop();
    scenario.run(600);
    assert.match(summarizeAfter(scenario.start().fetch(1), 5), /^reading/);
  });

  it('reports members without partitions, and a rebalance', () => {
    const cluster = new FakeCluster(openTransaction);
    cluster.createTopic('orders');
    const idle = { ...fakeMember('idle'), subscription: ['orders'] };
    const shared = fakeGroup('shared', [fakeMember('app', orders), idle]);
    cluster.groups = [
      fakeGroup('empty', [idle]),
      shared,
      { ...shared, groupId: 'moving', state: 'Assigning' },
    ];
    cluster.sendHeartbeats();
    assert.deepEqual(readGroups(cluster).map(summarize), [
      'unassigned ? Subscribes to orders, but its members have no partitions.',
      'caught-up ✓ 0 Members without a partition: 1 of 2.',
      'rebalancing 0 Has been rebalancing since 0 s.',
    ]);
  });
});

describe('ProgressModel with one client ID in two groups', () => {
  function createCluster() {
    const cluster = new FakeCluster(openTransaction);
    cluster.createTopic('orders');
    cluster.append(orders, {}, {});
    cluster.groups = ['first', 'second'].map((groupId) =>
      fakeGroup(groupId, [fakeMember('rdkafka', orders)]),
    );
    cluster.sendHeartbeats();
    const readOffset = (groupId: string) =>
      cluster.observe({
        type: 'offsetRead',
        client: fakeClient('rdkafka'),
        groupId,
        ...orders,
        offset: undefined,
      });
    const fetch = (connectionId: number, offset: number) => {
      const client = fakeClient('rdkafka', 'librdkafka', connectionId);
      cluster.observe({ type: 'fetched', client, ...orders, offset });
      cluster.observe({
        type: 'fetchCompleted',
        client,
        delivered: offset < 2 ? [{ ...orders, until: 2 }] : [],
      });
    };
    return { cluster, readOffset, fetch };
  }

  it('assigns each fetch to the group that has just read its offset', () => {
    const { cluster, readOffset, fetch } = createCluster();
    readOffset('first');
    fetch(10, 2);
    readOffset('second');
    for (let attempt = 0; attempt < 3; attempt++) fetch(20, 0);
    // A consumer without a group.
    fetch(30, 0);
    assert.deepEqual(
      readGroups(cluster).map(({ status, waiting, fact }) => [
        status,
        waiting,
        fact && 'count' in fact && fact.count,
      ]),
      [
        ['caught-up', 0, 2],
        ['retrying', 2, 3],
      ],
    );
  });

  it('reports that it cannot tell simultaneous starts apart', () => {
    const { cluster, readOffset, fetch } = createCluster();
    readOffset('first');
    readOffset('second');
    fetch(10, 2);
    fetch(20, 0);
    const note =
      'Has committed nothing, and its start is unknown because several groups use the client ID rdkafka.';
    assert.deepEqual(readGroups(cluster).map(summarize), [`reading ? ${note}`, `reading ? ${note}`]);
  });
});
