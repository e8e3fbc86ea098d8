/** Tests comparing faults on a live 3-broker cluster with the model of Kafka with ZooKeeper. */
import assert from 'node:assert/strict';
import type { ClusterInfo } from '../../../../../src/client/model.ts';
import type { ClusterEvent, NodeRequest } from '../../../../../src/cluster/server/control.ts';
import { buildComparison } from '../../../../../src/views/dashboard/comparison/comparison.ts';
import type {
  ComparisonSelection,
  FaultComparison,
} from '../../../../../src/views/dashboard/comparison/comparisonProtocol.ts';
import { createSnapshot, partition, topic } from '../../sidebar/support.ts';

const brokerIds = [1, 2, 3];
const defaultSelection: ComparisonSelection = { fault: 'latest', partitions: 100_000 };

/**
 * Returns metadata with `orders` (3 partitions) and `items` (50). Each broker leads a third, and `newLeader`
 * replaces dead leaders.
 */
function cluster(dead: readonly number[] = [], newLeader = -1): ClusterInfo {
  const partitions = (count: number, first: number) =>
    Array.from({ length: count }, (_, number) => {
      const leader = 1 + ((first + number) % 3);
      const isr = brokerIds.filter((id) => !dead.includes(id));
      return partition(number, { leader: dead.includes(leader) ? newLeader : leader, isr });
    });
  const { cluster: healthy } = createSnapshot();
  const brokers = healthy.brokers.filter(({ id }) => !dead.includes(id));
  return {
    ...healthy,
    controllerId: 2,
    completeness: 'complete',
    brokers,
    topics: [topic('orders', partitions(3, 0)), topic('items', partitions(50, 3))],
  };
}

const names = cluster().topics.flatMap(({ name, partitions }) =>
  partitions.map(({ partition: number, leader }) => ({ name: `${name}-${number}`, leader })),
);

function faultEvent(at: number, request: NodeRequest): ClusterEvent {
  return { type: 'nodeAction', at, request };
}

/** Returns the events that the cluster emits when it fences a broker. */
function fencingEvents(at: number, nodeId: number, newLeader: number): readonly ClusterEvent[] {
  const led = names.filter(({ leader }) => leader === nodeId).map(({ name }) => name);
  const all = names.map(({ name }) => name);
  return [
    { type: 'fenced', at, nodeId, why: 'heartbeatTimeout' },
    { type: 'leader', at, leader: newLeader, before: nodeId, why: 'heartbeatTimeout', partitions: led },
    { type: 'isr', at, change: 'shrinks', replicas: [nodeId], partitions: all },
  ];
}

const elected: ClusterEvent = { type: 'controller', at: 0, nodeId: 2, before: -1 };
const controllerKilled: readonly ClusterEvent[] = [
  elected,
  faultEvent(10_000, { type: 'killNode', nodeId: 2 }),
  { type: 'controller', at: 10_002, nodeId: 3, before: 2 },
  ...fencingEvents(10_475, 2, 3),
];

function compare(
  events: readonly ClusterEvent[],
  metadata: ClusterInfo,
  at = 20_000,
  selection: ComparisonSelection = defaultSelection,
): FaultComparison {
  const comparison = buildComparison(selection, {
    cluster: metadata,
    events,
    brokers: 3,
    sessionTimeoutMs: 1_000,
    now: at,
  });
  assert.ok(comparison.scenario?.kind === 'fault');
  return comparison.scenario;
}

describe('buildComparison', () => {
  it('puts KRaft and ZooKeeper on one time axis when the controller is killed', () => {
    const { fault, endMs, kraft, zookeeper, largeCluster } = compare(controllerKilled, cluster([2], 3));
    assert.deepEqual(fault, { at: 10_000, kind: 'killNode', broker: 2, wasController: true });
    assert.equal(endMs, 1_600);
    assert.deepEqual(kraft.segments, [
      { kind: 'election', fromMs: 0, toMs: 2 },
      { kind: 'session', fromMs: 2, toMs: 475 },
      { kind: 'leaders', fromMs: 475, toMs: 1_600 },
    ]);
    assert.deepEqual(
      [kraft.controller, kraft.controllerMs, kraft.detectedMs, kraft.leadersMs],
      [3, 2, 475, 475],
    );
    assert.deepEqual(zookeeper.segments, [
      { kind: 'session', fromMs: 0, toMs: 917 },
      { kind: 'requests', fromMs: 917, toMs: 1_001 },
      { kind: 'leaders', fromMs: 1_001, toMs: 1_600 },
    ]);
    assert.deepEqual([zookeeper.initialReads, zookeeper.writes, zookeeper.brokerRequests], [67, 72, 14]);
    assert.deepEqual(largeCluster, { partitions: 100_000, reads: 110_012, ms: 22_020 });
  });

  it('returns the same timings after the broker has recovered and topics were added', () => {
    const ledByBroker2 = names.filter(({ leader }) => leader === 2).map(({ name }) => name);
    const events: readonly ClusterEvent[] = [
      ...controllerKilled,
      faultEvent(15_000, { type: 'startNode', nodeId: 2 }),
      { type: 'unfenced', at: 15_100, nodeId: 2 },
      { type: 'isr', at: 15_100, change: 'grows', replicas: [2], partitions: names.map(({ name }) => name) },
      { type: 'leader', at: 17_000, leader: 2, before: 3, why: 'preferred', partitions: ledByBroker2 },
      { type: 'topic', at: 18_000, change: 'created', topic: 'later' },
    ];
    const healthy = cluster();
    const now = { ...healthy, topics: [...healthy.topics, topic('later', [partition(0)])] };
    const before = compare(controllerKilled, cluster([2], 3));
    const { isOver, ...kraft } = compare(events, now).kraft;
    assert.deepEqual([{ ...kraft, isOver: false }, isOver], [before.kraft, true]);
    assert.deepEqual(compare(events, now).zookeeper, before.zookeeper);
  });

  it('skips the controller election when another broker is isolated', () => {
    const events = [
      elected,
      faultEvent(10_000, { type: 'isolateNode', nodeId: 3 }),
      ...fencingEvents(10_404, 3, 1),
    ];
    const { kraft, zookeeper } = compare(events, cluster([3], 1));
    assert.deepEqual([kraft.controllerMs, kraft.leadersMs], [null, 404]);
    assert.deepEqual([zookeeper.controllerMs, zookeeper.leadersMs, zookeeper.initialReads], [null, 931, 20]);
  });

  it('extends the current segment to the present until the cluster reacts', () => {
    const events = controllerKilled.slice(0, 2);
    const { kraft, zookeeper } = compare(events, cluster([2]), 10_300);
    assert.deepEqual(kraft.segments[0], { kind: 'election', fromMs: 0, toMs: 300 });
    assert.deepEqual([kraft.leadersMs, zookeeper.writes], [null, 72]);
  });

  it('shows KRaft waiting while the majority is lost', () => {
    const events = [...controllerKilled, faultEvent(20_000, { type: 'killNode', nodeId: 3 })];
    const { fault, kraft, zookeeper } = compare(events, cluster([2, 3]), 29_000);
    assert.deepEqual([fault.broker, fault.wasController], [3, true]);
    assert.deepEqual(kraft.segments, [{ kind: 'majority', fromMs: 0, toMs: 9_000 }]);
    assert.ok(zookeeper.leadersMs !== null);
  });

  it('counts partitions that have no eligible leader', () => {
    const alone = {
      ...cluster(),
      topics: [topic('alone', [partition(0, { replicas: [2], isr: [2], leader: 2 })])],
    };
    assert.equal(
      compare([elected, faultEvent(10_000, { type: 'killNode', nodeId: 2 })], alone).withoutLeader,
      1,
    );
  });

  it('lists kills and isolations of running brokers, newest first, and compares the selected one', () => {
    const events = [
      ...controllerKilled,
      faultEvent(10_900, { type: 'healAll' }),
      faultEvent(11_000, { type: 'killNode', nodeId: 2 }),
      faultEvent(12_000, { type: 'startNode', nodeId: 2 }),
      faultEvent(13_000, { type: 'stopNode', nodeId: 1 }),
      faultEvent(14_000, { type: 'startNode', nodeId: 1 }),
      faultEvent(15_000, { type: 'isolateNode', nodeId: 1 }),
      faultEvent(16_000, { type: 'killNode', nodeId: 2 }),
      faultEvent(17_000, { type: 'killNode', nodeId: 3 }),
    ];
    const input = { cluster: cluster(), events, brokers: 3, sessionTimeoutMs: 1_000, now: 20_000 };
    assert.deepEqual(
      buildComparison(defaultSelection, input).faults.map(({ at }) => at),
      [16_000, 15_000, 10_000],
    );
    assert.equal(compare(events, cluster(), 20_000, { ...defaultSelection, fault: 10_000 }).fault.broker, 2);
  });

  it('simulates a ZooKeeper outage without a fault', () => {
    const input = { cluster: cluster(), events: [], brokers: 3, sessionTimeoutMs: 1_000, now: 0 };
    assert.equal(buildComparison(defaultSelection, input).scenario, null);
    const outage = buildComparison({ ...defaultSelection, fault: 'zookeeper' }, input).scenario;
    assert.deepEqual(outage?.kind === 'outage' && outage.segments[0], {
      kind: 'zookeeper',
      fromMs: 0,
      toMs: 10_000,
    });
  });
});
