/** Tests the validation of ISR changes (KIP-497, KIP-903). */
import assert from 'node:assert/strict';
import { alterPartition } from '../../../../../src/cluster/broker/controller/alterPartition.ts';
import { errorCodes } from '../../../../../src/formats/protocol/errors.ts';
import { assertError } from '../testCluster.ts';
import { registration, TestState } from './controllerState.ts';

interface RequestOverrides {
  readonly brokerId?: number;
  readonly brokerEpoch?: number;
  readonly leaderEpoch?: number;
  readonly partitionEpoch?: number;
  readonly isr?: readonly { readonly brokerId: number; readonly brokerEpoch: number }[];
  readonly leaderRecoveryState?: number;
  readonly topicId?: string;
  readonly partition?: number;
}

const member = (brokerId: number, brokerEpoch = brokerId - 1) => ({ brokerId, brokerEpoch });

describe('AlterPartition', () => {
  it('updates the ISR and partition epoch, but not the leader or leader epoch', () => {
    const { state, alter } = createState();
    const { records, result } = alter({ isr: [member(1), member(2), member(3)] });
    assertError(result?.errorCode, 'NONE');
    assert.deepEqual(
      [result?.isr, result?.leaderId, result?.leaderEpoch, result?.partitionEpoch],
      [[1, 2, 3], 1, 5, 10],
    );
    state.replay(...records);
    assert.deepEqual(state.image.topicsByName.get('orders')?.partitions[0]?.isr, [1, 2, 3]);
  });

  const rejections: readonly (readonly [string, RequestOverrides, Parameters<typeof assertError>[1]])[] = [
    ['an older leader epoch', { leaderEpoch: 4 }, 'FENCED_LEADER_EPOCH'],
    ['a newer leader epoch', { leaderEpoch: 6 }, 'NOT_CONTROLLER'],
    ['an older partition epoch', { partitionEpoch: 8 }, 'INVALID_UPDATE_VERSION'],
    ['a newer partition epoch', { partitionEpoch: 10 }, 'NOT_CONTROLLER'],
    ['a broker that does not lead', { brokerId: 2, brokerEpoch: 1 }, 'INVALID_REQUEST'],
    ['an ISR without the leader', { isr: [member(2), member(3)] }, 'INVALID_REQUEST'],
    ['an ISR with a non-replica', { isr: [member(1), member(4, 3)] }, 'INVALID_REQUEST'],
    ['an ISR with a duplicate', { isr: [member(1), member(2), member(2)] }, 'INVALID_REQUEST'],
    ['an empty ISR', { isr: [] }, 'INVALID_REQUEST'],
    ['a member with a stale broker epoch', { isr: [member(1), member(2, 0)] }, 'INELIGIBLE_REPLICA'],
    ['a deleted topic', { topicId: 'A'.repeat(22) }, 'UNKNOWN_TOPIC_ID'],
    ['a partition that does not exist', { partition: 7 }, 'UNKNOWN_TOPIC_OR_PARTITION'],
    ['a leader that would have to recover again', { leaderRecoveryState: 1 }, 'INVALID_REQUEST'],
  ];
  for (const [what, overrides, error] of rejections) {
    it(`rejects ${what}: ${error}`, () => {
      assertError(createState().alter(overrides).result?.errorCode, error);
    });
  }

  for (const [what, change] of [
    ['is fenced', { fenced: true }],
    ['is in controlled shutdown', { fenced: false, inControlledShutdown: true }],
  ] as const) {
    it(`rejects a replica that ${what}: INELIGIBLE_REPLICA`, () => {
      const { state, alter } = createState();
      state.replay(registration(3, { brokerEpoch: 2, ...change }));
      assertError(alter({ isr: [member(1), member(3)] }).result?.errorCode, 'INELIGIBLE_REPLICA');
    });
  }

  it('lets an uncleanly elected leader expand the ISR only once it has recovered', () => {
    const { state, alter } = createState({ isr: [1], leaderRecoveryState: 1 });
    const both = [member(1), member(2)];
    assertError(alter({ isr: both, leaderRecoveryState: 1 }).result?.errorCode, 'INVALID_REQUEST');
    assert.deepEqual(alter({ isr: [member(1)], leaderRecoveryState: 1 }).result?.leaderRecoveryState, 1);
    const { records, result } = alter({ isr: both });
    assert.deepEqual([result?.isr, result?.leaderRecoveryState], [[1, 2], 0]);
    state.replay(...records);
    assert.equal(state.image.topicsByName.get('orders')?.partitions[0]?.leaderRecoveryState, 0);
  });

  it('completes a reassignment and returns NEW_LEADER_ELECTED to a removed leader', () => {
    const moving = { replicas: [3, 1], isr: [1], addingReplicas: [3], removingReplicas: [1] };
    const { state, alter } = createState(moving);
    const { records, result } = alter({ isr: [member(1), member(3)] });
    assertError(result?.errorCode, 'NEW_LEADER_ELECTED');
    state.replay(...records);
    const after = state.image.topicsByName.get('orders')?.partitions[0];
    assert.deepEqual([after?.replicas, after?.isr, after?.leader, after?.leaderEpoch], [[3], [3], 3, 6]);
  });

  it('moves removed replicas to the ELR when the ISR falls below the minimum', () => {
    const { state, alter } = createState();
    const value = { resourceType: 2, resourceName: 'orders', name: 'min.insync.replicas', value: '2' };
    state.replay({ type: 'Config', value });
    state.replay(...alter({ isr: [member(1)] }).records);
    assert.deepEqual(state.image.topicsByName.get('orders')?.partitions[0]?.elr, [2]);
  });

  it('skips the epoch check for a member without a broker epoch', () => {
    assertError(createState().alter({ isr: [member(1, -1), member(2, -1)] }).result?.errorCode, 'NONE');
  });

  for (const [what, overrides] of [
    ['a leader with a stale broker epoch', { brokerEpoch: 99 }],
    ['a broker that is not registered', { brokerId: 9, brokerEpoch: 9 }],
  ] as const) {
    it(`rejects the whole request from ${what}`, () => {
      const { response, records } = createState().alter(overrides);
      assertError(response.errorCode, 'STALE_BROKER_EPOCH');
      assert.deepEqual([response.topics, records], [[], []]);
    });
  }

  it('writes a NoOp record for a rejection, so that only the active controller can reject a change', () => {
    const { records } = createState().alter({ isr: [member(1), member(2, 0)] });
    assert.deepEqual(
      records.map(({ type }) => type),
      ['NoOp'],
    );
  });
});

/**
 * Creates a state in which broker 1 leads with leader epoch 5 and partition epoch 9. Broker 2 is in sync, 3
 * is not, and 4 has no replica.
 */
function createState(change: Parameters<TestState['topic']>[1][number] = {}) {
  const state = new TestState().brokers(1, 2, 3, 4);
  const id = state.topic('orders', [
    { replicas: [1, 2, 3], isr: [1, 2], leader: 1, leaderEpoch: 5, partitionEpoch: 9, ...change },
  ]);
  const alter = ({
    brokerId = 1,
    brokerEpoch = 0,
    topicId = id,
    partition = 0,
    ...overrides
  }: RequestOverrides) => {
    const { records, response } = alterPartition(state, {
      brokerId,
      brokerEpoch,
      topics: [
        {
          topicId,
          partitions: [
            {
              partitionIndex: partition,
              leaderEpoch: overrides.leaderEpoch ?? 5,
              partitionEpoch: overrides.partitionEpoch ?? 9,
              newIsr: [],
              newIsrWithEpochs: overrides.isr ?? [member(1), member(2)],
              leaderRecoveryState: overrides.leaderRecoveryState ?? 0,
            },
          ],
        },
      ],
    });
    assert.ok(response.errorCode !== errorCodes.NONE || response.topics.length === 1);
    return { records, response, result: response.topics[0]?.partitions[0] };
  };
  return { state, alter };
}
