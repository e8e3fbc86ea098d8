/** Tests the data of the Cluster view's picture in each state of the brokers and of the group. */
import assert from 'node:assert/strict';
import type { GroupDetail } from '../../../../../src/client/model.ts';
import type { PartitionReplicas } from '../../../../../src/cluster/server/control.ts';
import {
  buildTopicPicture,
  listPagePartitions,
  type PictureInput,
  toReportedReplicas,
} from '../../../../../src/views/dashboard/cluster/topicPicture.ts';
import { createGroup, createMember, createTopic, defaultInput, watchGroup } from './pictureFixtures.ts';

/** By default, all brokers run and are in sync, and broker 1 leads. */
interface PartitionState {
  /** The end offsets of brokers 1, 2 and so on. */
  readonly ends: readonly (number | null)[];
  readonly leader?: number;
  readonly oldLeader?: number;
  readonly isr?: readonly number[];
  readonly running?: readonly number[];
  readonly adding?: readonly number[];
}

function toReplicas({ ends, leader = 1, oldLeader, isr }: PartitionState, partition = 0): PartitionReplicas {
  const replicas = ends.map((endOffset, index) => ({
    nodeId: index + 1,
    endOffset,
    isLeading: [leader, oldLeader].includes(index + 1),
  }));
  return { partition, leader, isr: isr ?? replicas.map(({ nodeId }) => nodeId), replicas };
}

function drawPartition(state: PartitionState) {
  return buildTopicPicture({
    ...defaultInput,
    replicas: [toReplicas(state)],
    runningBrokers: new Set(state.running ?? state.ends.map((_, index) => index + 1)),
    growingPartitions: new Set([0]),
    reassignments: [
      { topic: 'payments', partition: 0, to: [2, 3], from: [] },
      { topic: 'orders', partition: 1, to: [2, 3], from: [] },
      { topic: 'orders', partition: 0, to: state.adding ?? [], from: [] },
    ],
  });
}

async function drawGroup(detail: GroupDetail, change: Partial<PictureInput> = {}, partition = 0) {
  const { topic = defaultInput.topic } = change;
  const replicas = listPagePartitions(topic, partition).map((id) => toReplicas({ ends: [900, 900] }, id));
  const picture = buildTopicPicture({
    ...defaultInput,
    replicas,
    group: await watchGroup(detail, topic),
    ...change,
  });
  const group = picture.group ?? assert.fail('the picture has no group');
  const consumers = group.consumers.map(({ name, partitions, lag }) => `${name} [${partitions}] ${lag}`);
  return { ...group, consumers, picture };
}

describe('buildTopicPicture', () => {
  /** The last column has each replica's role and its distance to the leader. */
  const states: readonly (readonly [string, PartitionState, string])[] = [
    ['one replica', { ends: [0] }, 'leader 0'],
    ['nine replicas', { ends: new Array(9).fill(9) }, `leader 0${', follower 0'.repeat(8)}`],
    ['a slow follower', { ends: [9, 9, 5] }, 'leader 0, follower 0, follower 4'],
    ['a follower outside the ISR', { ends: [9, 5], isr: [1] }, 'leader 0, outOfSync 4'],
    ['a broker that is down but still in the ISR', { ends: [9, 5], running: [1] }, 'leader 0, offline 4'],
    ['no leader', { ends: [9, 5], leader: -1, isr: [], running: [2] }, 'offline null, outOfSync null'],
    ['a dead leader without a quorum', { ends: [9, 9], running: [2] }, 'offline null, follower null'],
    ['all brokers down', { ends: [9, 5], running: [] }, 'offline null, offline null'],
    ['an old leader ahead', { ends: [9, 5], leader: 2, oldLeader: 1, isr: [2] }, 'oldLeader -4, leader 0'],
    ['a truncated old leader', { ends: [3, 5], leader: 2, isr: [2] }, 'outOfSync 2, leader 0'],
    ['an unknown offset of a follower', { ends: [9, null] }, 'leader 0, follower null'],
    ['an unknown offset of the leader', { ends: [null, 0] }, 'leader null, follower null'],
    ['a reassignment', { ends: [9, 9, 2], isr: [1, 2], adding: [2, 3] }, 'leader 0, follower 0, adding 7'],
  ];
  for (const [name, state, expected] of states) {
    it(`shows ${name}`, () => {
      const { replicas, isGrowing } = drawPartition(state).partitions[0] ?? assert.fail();
      assert.equal(replicas.map(({ role, behind }) => `${role} ${behind}`).join(', '), expected);
      assert.deepEqual(
        replicas.map(({ endOffset }) => endOffset),
        state.ends,
      );
      assert.equal(isGrowing, expected.includes('leader'));
    });
  }

  it('changes the span in steps, and ignores a replica that is behind and outside the ISR', () => {
    const spans = [0, 99, 100, 199, 200, 500, 1_000].map((gap) => drawPartition({ ends: [gap, 0] }).span);
    assert.deepEqual(spans, [100, 100, 200, 200, 500, 1_000, 2_000]);
    assert.equal(drawPartition({ ends: [5_000, 0], isr: [1] }).span, 100);
    assert.equal(drawPartition({ ends: [0, 300], isr: [1], oldLeader: 2 }).span, 500);
  });

  it('shows no lag without a group', () => {
    const { group, partitions } = drawPartition({ ends: [9] });
    assert.deepEqual([group, partitions[0]?.lag], [null, null]);
  });

  const owners = [createMember('b', [0, 1]), createMember('c', [2])];

  it('takes the lag from Groups, and lists idle consumers after the owners', async () => {
    const group = await drawGroup(createGroup({ members: [createMember('a', []), ...owners] }));
    assert.deepEqual(group.consumers, ['b [0,1] 3', 'c [2] 4', 'a [] null']);
    assert.deepEqual([group.state, group.coordinator, group.lag, group.idleCount], ['stable', 2, 7, 1]);
  });

  for (const [lags, ageMs, expected] of [
    [[5, 5, 40], 10_000, 2],
    [[5, 6, 40], 10_000, undefined],
    [[0, 0, 9], 10_000, undefined],
    [[0, 0, 400], 9_999, undefined],
  ] as const)
    it(`finds the backlog in partition ${expected} for the lags ${lags} after ${ageMs} ms`, async () => {
      const snapshot =
        (await watchGroup(createGroup({ members: owners }, { orders: lags }))) ?? assert.fail();
      const partitions = snapshot.partitions.map((row) => ({ ...row, timeLagMs: ageMs }));
      const picture = buildTopicPicture({ ...defaultInput, group: { ...snapshot, partitions } });
      assert.equal(picture.group?.backlogPartition, expected);
    });

  it('shows the lag of a stopped group', async () => {
    const group = await drawGroup(createGroup({ state: 'Empty' }, { orders: [0, 300, 0] }));
    assert.deepEqual([group.consumers, group.lag, group.picture.span], [[], 300, 500]);
  });

  it('shows no lag if the progress is unknown', async () => {
    const group = await drawGroup({ ...createGroup({ members: owners }), progress: undefined });
    assert.deepEqual([group.consumers, group.lag], [['b [0,1] null', 'c [2] null'], null]);
  });

  for (const state of ['PreparingRebalance', 'CompletingRebalance', 'Assigning', 'Reconciling']) {
    it(`shows ${state} as a rebalance`, async () => {
      const group = await drawGroup(createGroup({ state, members: [createMember('a', [])] }));
      assert.deepEqual([group.state, group.consumers], ['rebalancing', ['a [] null']]);
    });
  }

  it('counts neither the lag nor the consumers of another topic', async () => {
    const both = { ...createMember('x', [0, 1, 2], 'payments'), subscribedTopics: ['orders', 'payments'] };
    const members = [...owners, both, createMember('y', [], 'payments')];
    const group = await drawGroup(createGroup({ members }, { payments: [50, 50, 50], orders: [1, 2, 4] }));
    assert.deepEqual(group.consumers, ['b [0,1] 3', 'c [2] 4']);
    assert.deepEqual([group.lag, group.idleCount, group.otherTopicCount], [7, 0, 2]);
  });

  it('shows all readers of a partition in a share group, without a lag of their own', async () => {
    const group = await drawGroup(
      createGroup({ type: 'share', members: [createMember('a', [0]), ...owners] }),
    );
    assert.deepEqual(group.consumers, ['a [0] null', 'b [0,1] null', 'c [2] null']);
    assert.deepEqual([group.isShare, group.lag, group.ownedPartitionCount], [true, 7, 3]);
  });

  it('shows no coordinator if it is down, or if the group is outdated', async () => {
    for (const change of [{ runningBrokers: new Set([1]) }, { isGroupStale: true }]) {
      const group = await drawGroup(createGroup({ members: owners }), change);
      assert.deepEqual([group.state, group.coordinator, group.trend], ['stale', -1, 'unknown']);
    }
  });

  it('shows the owners of one page and some idle consumers, and counts all of them', async () => {
    const members = Array.from({ length: 100 }, (_, id) => createMember(`m${id}`, id < 90 ? [id] : []));
    const group = await drawGroup(createGroup({ members }), { topic: createTopic('orders', 90) }, 7);
    assert.equal(
      group.picture.group?.consumers.map(({ name }) => name).join(),
      'm6,m7,m8,m9,m10,m11,m90,m91',
    );
    assert.deepEqual([group.ownerCount, group.idleCount, group.picture.partitionCount], [90, 10, 90]);
  });
});

describe('listPagePartitions', () => {
  for (const [count, partition, expected] of [
    [0, 0, []],
    [1, 0, [0]],
    [7, 5, [0, 1, 2, 3, 4, 5]],
    [7, 6, [6]],
    [1_000, 5_000, [996, 997, 998, 999]],
  ] as const) {
    it(`lists [${expected}] for partition ${partition} of ${count}`, () => {
      assert.deepEqual(listPagePartitions(createTopic('orders', count), partition), expected);
    });
  }
});

describe('toReportedReplicas', () => {
  it('has an offset only for a leader that has reported one', () => {
    const offsets = [{ topic: 'orders', partition: 1, low: 0, high: 9 }];
    const ends = toReportedReplicas(createTopic('orders'), [0, 1], offsets).flatMap(({ replicas }) =>
      replicas.map(({ endOffset }) => endOffset),
    );
    assert.deepEqual(ends, [null, null, null, 9, null, null]);
  });
});
