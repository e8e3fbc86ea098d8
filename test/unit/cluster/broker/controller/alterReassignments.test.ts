/** Tests starting, listing and cancelling partition reassignments (KIP-455, KIP-860). */
import assert from 'node:assert/strict';
import {
  alterReassignments,
  listReassignments,
} from '../../../../../src/cluster/broker/controller/alterReassignments.ts';
import { fenceBroker } from '../../../../../src/cluster/broker/controller/brokerChanges.ts';
import { assertError } from '../testCluster.ts';
import { TestState } from './controllerState.ts';

type Partition = Parameters<TestState['topic']>[1][number];

/** Creates a state in which `orders` has replicas on brokers 1 (the leader) and 2, but not on 3 and 4. */
function createState(change: Partition = {}): TestState {
  const state = new TestState().brokers(1, 2, 3, 4);
  state.topic('orders', [{ replicas: [1, 2], isr: [1, 2], leader: 1, ...change }]);
  return state;
}

function reassign(
  state: TestState,
  replicas: readonly number[] | null,
  options: { readonly name?: string; readonly partition?: number; readonly mayChangeFactor?: boolean } = {},
) {
  const { name = 'orders', partition = 0, mayChangeFactor = true } = options;
  const { records, response } = alterReassignments(state, {
    timeoutMs: 0,
    allowReplicationFactorChange: mayChangeFactor,
    topics: [{ name, partitions: [{ partitionIndex: partition, replicas }] }],
  });
  state.replay(...records);
  return response.responses[0]?.partitions[0]?.errorCode;
}

function partition(state: TestState) {
  const registration = state.image.topicsByName.get('orders')?.partitions[0];
  assert.ok(registration !== undefined);
  return registration;
}

describe('AlterPartitionReassignments', () => {
  it('adds the new replicas without changing the leader or leader epoch', () => {
    const state = createState();
    assertError(reassign(state, [3, 1]), 'NONE');
    const { replicas, addingReplicas, removingReplicas, isr, leader, leaderEpoch } = partition(state);
    assert.deepEqual([replicas, addingReplicas, removingReplicas], [[3, 1, 2], [3], [2]]);
    assert.deepEqual([isr, leader, leaderEpoch], [[1, 2], 1, 0]);
  });

  it('completes immediately if no replica is added, and bumps the leader epoch to fence removed replicas', () => {
    const state = createState();
    assertError(reassign(state, [2]), 'NONE');
    const { replicas, removingReplicas, isr, leader, leaderEpoch } = partition(state);
    assert.deepEqual([replicas, removingReplicas, isr, leader, leaderEpoch], [[2], [], [2], 2, 1]);
  });

  it('reorders replicas without a new leader epoch', () => {
    const state = createState();
    assertError(reassign(state, [2, 1]), 'NONE');
    const { replicas, leader, leaderEpoch } = partition(state);
    assert.deepEqual([replicas, leader, leaderEpoch], [[2, 1], 1, 0]);
  });

  it('writes no record if the assignment is unchanged', () => {
    const state = createState();
    const { offset } = state.image;
    assertError(reassign(state, [1, 2]), 'NONE');
    assert.equal(state.image.offset, offset);
  });

  it('replaces a reassignment in progress', () => {
    const state = createState();
    reassign(state, [3, 1]);
    assertError(reassign(state, [4, 1]), 'NONE');
    const { replicas, addingReplicas, removingReplicas } = partition(state);
    assert.deepEqual([replicas, addingReplicas, removingReplicas], [[4, 1, 2, 3], [4], [2, 3]]);
  });

  it('accepts fenced brokers as targets', () => {
    const state = createState();
    state.replay(...fenceBroker(state, 3));
    assertError(reassign(state, [3]), 'NONE');
  });

  const rejections: readonly (readonly [string, Parameters<typeof assertError>[1], ...unknown[]])[] = [
    ['a topic that does not exist', 'UNKNOWN_TOPIC_OR_PARTITION', [1], { name: 'nothing' }],
    ['a partition that does not exist', 'UNKNOWN_TOPIC_OR_PARTITION', [1], { partition: 7 }],
    ['no replicas', 'INVALID_REPLICA_ASSIGNMENT', []],
    ['a duplicate replica', 'INVALID_REPLICA_ASSIGNMENT', [1, 1]],
    ['a broker that is not registered', 'INVALID_REPLICA_ASSIGNMENT', [1, 9]],
    [
      'a replication factor change that the request disallows',
      'INVALID_REPLICATION_FACTOR',
      [1],
      { mayChangeFactor: false },
    ],
    ['a cancellation without a reassignment', 'NO_REASSIGNMENT_IN_PROGRESS', null],
  ];
  for (const [what, error, replicas, options] of rejections) {
    it(`rejects ${what}: ${error}`, () => {
      const state = createState();
      const { offset } = state.image;
      assertError(reassign(state, replicas as readonly number[] | null, options ?? {}), error);
      assert.equal(state.image.offset, offset, 'nothing is written');
    });
  }

  it('checks the replication factor against the target of a reassignment in progress', () => {
    const state = createState();
    reassign(state, [3, 1]);
    assertError(reassign(state, [4, 1], { mayChangeFactor: false }), 'NONE');
  });

  it('removes the added replicas on cancellation, and replaces a leader that is one of them', () => {
    const moving = {
      replicas: [3, 1, 2],
      addingReplicas: [3],
      removingReplicas: [2],
      isr: [1, 3],
      leader: 3,
    };
    const state = createState(moving);
    assertError(reassign(state, null), 'NONE');
    const { replicas, addingReplicas, removingReplicas, isr, leader } = partition(state);
    assert.deepEqual([replicas, addingReplicas, removingReplicas, isr, leader], [[1, 2], [], [], [1], 1]);
  });

  it('rejects a cancellation that needs an unclean election, unless the topic allows it', () => {
    const moving = { replicas: [3, 1, 2], addingReplicas: [3], removingReplicas: [2], isr: [3], leader: 3 };
    assertError(reassign(createState(moving), null), 'INVALID_REPLICA_ASSIGNMENT');
    const state = createState(moving);
    const name = 'unclean.leader.election.enable';
    state.replay({ type: 'Config', value: { resourceType: 2, resourceName: 'orders', name, value: 'true' } });
    assertError(reassign(state, null), 'NONE');
    assert.deepEqual([partition(state).isr, partition(state).leader], [[1], 1]);
  });
});

describe('ListPartitionReassignments', () => {
  const list = (state: TestState, topics: Parameters<typeof listReassignments>[1]['topics']) =>
    listReassignments(state, { topics, timeoutMs: 0 }).response.topics;

  it('lists reassignments in progress for all topics or the requested ones', () => {
    const state = createState();
    assert.deepEqual(list(state, null), []);
    reassign(state, [3, 1]);
    const moving = [
      {
        name: 'orders',
        partitions: [{ partitionIndex: 0, replicas: [3, 1, 2], addingReplicas: [3], removingReplicas: [2] }],
      },
    ];
    assert.deepEqual(list(state, null), moving);
    assert.deepEqual(list(state, [{ name: 'orders', partitionIndexes: [0, 7] }]), moving);
    assert.deepEqual(list(state, [{ name: 'orders', partitionIndexes: [7] }]), []);
    assert.deepEqual(list(state, [{ name: 'nothing', partitionIndexes: [0] }]), []);
  });
});
