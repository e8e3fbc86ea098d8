/** Tests the model of the Cluster view: the brokers of the Cluster view, the quorum and request rates. */
import assert from 'node:assert/strict';
import type { NodeStatus } from '../../../../../src/cluster/server/control.ts';
import { buildClusterView } from '../../../../../src/views/dashboard/cluster/clusterView.ts';
import { RequestRates } from '../../../../../src/views/dashboard/cluster/requestRates.ts';
import { createSnapshot, orders, partition, topic } from '../../sidebar/support.ts';

const nodes: readonly NodeStatus[] = [1, 2, 3].map((nodeId) => ({
  nodeId,
  port: 9091 + nodeId,
  state: 'running',
}));
const embedded = { nodes, requestsPerSecond: () => undefined, formatFault: () => '' };

describe('the brokers of the Cluster view', () => {
  it('keeps the card of a broker that is down and marks its partitions as off', () => {
    const { cluster } = createSnapshot();
    const alive = { ...cluster, brokers: cluster.brokers.filter(({ id }) => id !== 2) };
    const down = nodes.map((node) => (node.nodeId === 2 ? { ...node, state: 'killed' as const } : node));
    const view = buildClusterView(alive, undefined, { ...embedded, nodes: down });
    assert.deepEqual(
      view.brokers.map(({ id, state }) => [id, state]),
      [
        [1, 'running'],
        [2, 'killed'],
        [3, 'running'],
      ],
    );
    const card = view.brokers[1];
    assert.equal(card?.address, '127.0.0.1:9093');
    assert.ok(card.topics.some(({ partitions }) => partitions.length > 0));
    assert.ok(card.topics.every(({ partitions }) => partitions.every(({ role }) => role === 'off')));
    assert.deepEqual([card.leads, card.controller], [0, false]);
    assert.ok(card.inSync === 0 && card.replicas > 0);
  });

  it('counts leaderless, under-replicated and moving partitions', () => {
    const { cluster } = createSnapshot();
    const brokers = cluster.brokers.map((broker) => ({ ...broker, unreachable: broker.id === 2 }));
    const withUnreachable = buildClusterView({ ...cluster, brokers }, undefined, undefined);
    assert.deepEqual(
      [
        withUnreachable.brokers[1]?.state,
        withUnreachable.withoutLeader.user,
        withUnreachable.underReplicated.user,
      ],
      ['unreachable', 1, 0],
    );
    const partitions = [partition(0, { isr: [1, 3] }), partition(1, { leader: 3, isr: [1, 3] })];
    const alive = cluster.brokers.filter(({ id }) => id !== 2);
    const withBrokerDown = buildClusterView(
      { ...cluster, brokers: alive, topics: [topic(orders, partitions)] },
      undefined,
      undefined,
    );
    assert.deepEqual([withBrokerDown.withoutLeader.user, withBrokerDown.underReplicated.user], [0, 2]);
    const moves = [{ topic: orders, partition: 0, from: [], to: [2] }];
    const moved = buildClusterView(
      { ...cluster, topics: [topic(orders, partitions)] },
      undefined,
      undefined,
      moves,
    );
    assert.deepEqual([moved.moving, moved.underReplicated.user], [1, 1]);
  });

  it('includes faults and request rates only for the embedded cluster', () => {
    const { cluster } = createSnapshot();
    const faults = [{ api: 'Produce', effect: { kind: 'disconnect' } }] as const;
    const embeddedInfo = {
      nodes: nodes.map((node) => (node.nodeId === 3 ? { ...node, faults } : node)),
      requestsPerSecond: (index: number) => index * 1.5,
      formatFault: () => 'Produce: connection cut',
    };
    const cards = buildClusterView(cluster, undefined, embeddedInfo).brokers;
    assert.deepEqual(
      cards.map((card) => [card.requestsPerSecond, card.faults]),
      [
        [0, []],
        [1.5, []],
        [3, ['Produce: connection cut']],
      ],
    );
    const [remote] = buildClusterView(cluster, undefined, undefined).brokers;
    assert.deepEqual([remote?.requestsPerSecond, remote?.faults], [null, []]);
  });

  it('counts the partitions of all topics even when the topic list is truncated', () => {
    const topics = Array.from({ length: 250 }, (_, index) => topic(`t${index}`, [partition(0)]));
    const [card] = buildClusterView({ ...createSnapshot().cluster, topics }, undefined, embedded).brokers;
    assert.deepEqual([card?.leads, card?.replicas, card?.topics.length], [250, 250, 200]);
  });

  it('lists internal topics, but omits them from the totals like the tree', () => {
    const offsets = { ...topic('__consumer_offsets', [partition(0), partition(1)]), internal: true };
    const topics = [offsets, topic(orders, [partition(0)])];
    const [card] = buildClusterView({ ...createSnapshot().cluster, topics }, undefined, embedded).brokers;
    assert.deepEqual([card?.leads, card?.inSync, card?.replicas, card?.topics.length], [1, 1, 1, 2]);
  });

  it('shows counts instead of chips for a topic with many partitions', () => {
    const partitions = Array.from({ length: 13 }, (_, index) => ({
      ...partition(index, { leader: 1 }),
      isr: [1, 2],
    }));
    const { cluster } = createSnapshot({
      cluster: { ...createSnapshot().cluster, topics: [topic(orders, partitions)] },
    });
    const [first, , third] = buildClusterView(cluster, undefined, embedded).brokers;
    assert.deepEqual(first?.topics[0]?.partitions, []);
    assert.deepEqual(first?.topics[0]?.counts, { leads: 13, follows: 0, out: 0 });
    assert.deepEqual(third?.topics[0]?.counts, { leads: 0, follows: 0, out: 13 });
  });
});

describe('quorum', () => {
  const { cluster } = createSnapshot();
  const voter = (id: number, lastFetchTimestamp: number | undefined) => ({
    id,
    logEndOffset: 10,
    lag: 0,
    lastFetchTimestamp,
    lastCaughtUpTimestamp: undefined,
  });
  const quorum = { leader: 101, epoch: 4, highWatermark: 10, observers: [] };

  it("detects unresponsive dedicated controllers from the leader's last fetch times", () => {
    const voters = [voter(101, 60_000), voter(102, 59_500), voter(103, 20_000)];
    const view = buildClusterView(cluster, { ...quorum, voters }, undefined);
    assert.deepEqual([view.leader, view.voters, view.unresponsiveVoters], [101, [101, 102, 103], [103]]);
  });

  it('marks no voter as unresponsive if the leader reports no fetch times', () => {
    const voters = [voter(101, undefined), voter(102, undefined)];
    assert.deepEqual(buildClusterView(cluster, { ...quorum, voters }, undefined).unresponsiveVoters, []);
  });

  it('marks brokers that are down as unresponsive immediately', () => {
    const voters = [1, 2, 3].map((id) => voter(id, 60_000));
    const alive = { ...cluster, brokers: cluster.brokers.filter(({ id }) => id !== 2) };
    assert.deepEqual(
      buildClusterView(alive, { ...quorum, leader: 1, voters }, undefined).unresponsiveVoters,
      [2],
    );
  });

  it('reports no leader while the last known leader is unreachable', () => {
    const brokers = cluster.brokers.map((broker) =>
      broker.id === 1 ? { ...broker, unreachable: true } : broker,
    );
    const voters = [1, 2, 3].map((id) => voter(id, 60_000));
    const withLeader = { ...quorum, leader: 1, voters };
    assert.equal(buildClusterView({ ...cluster, brokers }, withLeader, undefined).leader, -1);
    assert.equal(buildClusterView(cluster, withLeader, undefined).leader, 1);
  });

  it('omits the quorum for a cluster that has none', () => {
    const view = buildClusterView({ ...cluster, hasQuorum: false }, undefined, undefined);
    assert.deepEqual([view.hasQuorum, view.leader, view.voters], [false, 1, []]);
    assert.equal(buildClusterView(cluster, undefined, undefined).hasQuorum, true);
  });

  it('treats an isolated leader as unresponsive and still lists the voters', () => {
    const isolated = nodes.map((node) =>
      node.nodeId === 1 ? { ...node, networkFault: { kind: 'isolated' as const } } : node,
    );
    const view = buildClusterView(cluster, undefined, { ...embedded, nodes: isolated });
    assert.deepEqual([view.leader, view.voters, view.unresponsiveVoters], [-1, [1, 2, 3], [1]]);
    assert.deepEqual(
      view.brokers.map(({ controller }) => controller),
      [false, false, false],
    );
  });

  it('keeps the only broker as the leader if it is isolated', () => {
    const isolated = nodes
      .slice(0, 1)
      .map((node) => ({ ...node, networkFault: { kind: 'isolated' as const } }));
    const single = { ...cluster, brokers: cluster.brokers.slice(0, 1), topics: [] };
    const view = buildClusterView(single, undefined, { ...embedded, nodes: isolated });
    assert.deepEqual([view.leader, view.unresponsiveVoters, view.brokers[0]?.controller], [1, [], true]);
  });

  it('reports missing permission to describe the leader', () => {
    const forbidden = { ...cluster, controllerId: -1, isControllerAccessDenied: true };
    const view = buildClusterView(forbidden, undefined, undefined);
    assert.deepEqual([view.leader, view.isLeaderForbidden], [-1, true]);
    assert.deepEqual(
      view.brokers.map(({ controller }) => controller),
      [false, false, false],
    );
  });
});

describe('RequestRates', () => {
  it('averages over a few seconds and resets when the counters restart', () => {
    const rates = new RequestRates();
    assert.equal(rates.getRate(0), undefined);
    rates.add(0, [100, 0]);
    assert.equal(rates.getRate(0), undefined);
    rates.add(1_000, [110, 0]);
    assert.equal(rates.getRate(0), 10);
    for (let second = 2; second <= 10; second++) rates.add(second * 1_000, [110, 0]);
    assert.equal(rates.getRate(0), 0, 'old samples do not count');
    rates.add(11_000, [5, 0]);
    assert.equal(rates.getRate(0), undefined);
    rates.add(12_000, [6, 7]);
    assert.deepEqual([rates.getRate(0), rates.getRate(1)], [1, 7]);
  });
});
