import assert from 'node:assert/strict';
import { errorCodes } from '../../../../../src/formats/protocol/errors.ts';
import { assertError, protocols, ShardHarness } from './shardHarness.ts';

type Join = ReturnType<ShardHarness['join']>;

interface StaticGroup {
  readonly harness: ShardHarness;
  /** Member IDs by instance ID. */
  readonly ids: Readonly<Record<string, string>>;
}

/** Creates a stable group in generation 1 with the instances `a` (the leader) and `b`. */
function staticGroup(manual = false): StaticGroup {
  const harness = new ShardHarness();
  const joins = ['a', 'b'].map((groupInstanceId) => harness.join({ groupInstanceId }));
  harness.waitOutInitialDelay();
  harness.settle(joins.map((joined) => ({ id: joined.value.memberId, joined })));
  harness.manual = manual;
  const [a = '', b = ''] = joins.map(({ value }) => value.memberId);
  return { harness, ids: { a, b } };
}

describe('restarting static member', () => {
  it('keeps its assignment under a new ID, without a rebalance', () => {
    const { harness, ids } = staticGroup();
    const joined = harness.join({ groupInstanceId: 'b' }).value;
    assertError(joined.errorCode, 'NONE');
    assert.equal(joined.generationId, 1);
    assert.notEqual(joined.memberId, ids.b);
    assert.equal(harness.describe().groupState, 'Stable');
    assert.deepEqual(harness.sync({ memberId: joined.memberId }).value.assignment, Buffer.from([1]));
  });

  it('gets a response only after its new ID is committed', () => {
    const { harness } = staticGroup(true);
    const joined = harness.join({ groupInstanceId: 'b' });
    assert.ok(!joined.hasResponse);
    harness.commit();
    assert.equal(joined.value.generationId, 1);
    const known = harness
      .restart()
      .describe()
      .members.map(({ memberId }) => memberId);
    assert.ok(known.includes(joined.value.memberId));
  });

  it('keeps its old ID if the new one cannot be written', () => {
    const { harness, ids } = staticGroup(true);
    const joined = harness.join({ groupInstanceId: 'b' });
    harness.fail(errorCodes.NOT_ENOUGH_REPLICAS);
    assertError(joined.value.errorCode, 'COORDINATOR_NOT_AVAILABLE');
    harness.manual = false;
    harness.advance(9_999);
    assertError(harness.heartbeat({ memberId: ids.a ?? '', groupInstanceId: 'a' }), 'NONE');
    assert.equal(harness.describe().groupState, 'Stable');
    harness.advance(1);
    assertError(harness.heartbeat({ memberId: ids.b ?? '', groupInstanceId: 'b' }), 'UNKNOWN_MEMBER_ID');
  });

  it('keeps its new ID if that is written but not replicated in time', () => {
    const { harness, ids } = staticGroup(true);
    const joined = harness.join({ groupInstanceId: 'b' });
    harness.timeOut();
    assertError(joined.value.errorCode, 'COORDINATOR_NOT_AVAILABLE');
    assertError(harness.heartbeat({ memberId: ids.b ?? '', groupInstanceId: 'b' }), 'FENCED_INSTANCE_ID');
    assert.deepEqual(harness.describe(), harness.restart().describe());
  });

  it('gets skipAssignment as the leader from v9 (KIP-814)', () => {
    const { harness } = staticGroup();
    const { skipAssignment, leader, memberId, members } = harness.join({ groupInstanceId: 'a' }, 9).value;
    assert.equal(skipAssignment, true);
    assert.equal(leader, memberId);
    assert.equal(members.length, 2);
  });

  it('gets its old ID as the leader ID before v9, so that it does not assign', () => {
    const { harness, ids } = staticGroup();
    const { skipAssignment, leader, members } = harness.join({ groupInstanceId: 'a' }, 8).value;
    assert.deepEqual([skipAssignment, leader, members], [false, ids.a, []]);
  });

  it('triggers a rebalance if the selected protocol changes', () => {
    const harness = new ShardHarness();
    const both = protocols('range', 'sticky');
    const joined = harness.join({ groupInstanceId: 'a', protocols: both });
    harness.advance(3_000);
    harness.settle([{ id: joined.value.memberId, joined }]);
    const rejoined = harness.join({ groupInstanceId: 'a', protocols: protocols('sticky', 'range') });
    assert.equal(rejoined.value.generationId, 2);
    assert.equal(rejoined.value.protocolName, 'sticky');
    const event = harness.events.findLast(({ type }) => type === 'rebalance');
    assert.equal(event?.type === 'rebalance' && event.reason.type, 'staticMemberReplaced');
  });

  it('triggers a rebalance during CompletingRebalance, because the leader has only its old ID', () => {
    const harness = new ShardHarness();
    const [first, second] = ['a', 'b'].map((groupInstanceId) => harness.join({ groupInstanceId })) as [
      Join,
      Join,
    ];
    harness.waitOutInitialDelay();
    const waiting = harness.sync({ memberId: first.value.memberId.replace('a', 'x') });
    assertError(waiting.value.errorCode, 'UNKNOWN_MEMBER_ID');
    const syncing = harness.sync({ memberId: second.value.memberId });
    const rejoined = harness.join({ groupInstanceId: 'b' });
    assertError(syncing.value.errorCode, 'FENCED_INSTANCE_ID');
    assert.ok(!rejoined.hasResponse);
    assert.equal(harness.describe().groupState, 'PreparingRebalance');
  });

  it('joins a rebalance in progress', () => {
    const { harness, ids } = staticGroup();
    harness.join({ memberId: ids.a ?? '', groupInstanceId: 'a' });
    const rejoined = harness.join({ groupInstanceId: 'b' });
    assert.equal(rejoined.value.generationId, 2);
  });

  it('fences its first new ID if it restarts twice', () => {
    const { harness } = staticGroup(true);
    const first = harness.join({ groupInstanceId: 'b' });
    const second = harness.join({ groupInstanceId: 'b' });
    assertError(first.value.errorCode, 'FENCED_INSTANCE_ID');
    harness.commit();
    assertError(second.value.errorCode, 'NONE');
  });

  it('is removed by the session timeout, but not by the rebalance timeout', () => {
    const { harness, ids } = staticGroup();
    harness.join({ memberId: ids.a ?? '', groupInstanceId: 'a' });
    for (let elapsed = 0; elapsed < 60_000; elapsed += 5_000) {
      harness.heartbeat({ memberId: ids.b ?? '', groupInstanceId: 'b' });
      harness.advance(5_000);
    }
    const { groupState, members } = harness.describe();
    assert.equal(groupState, 'CompletingRebalance');
    assert.equal(members.length, 2);
    harness.advance(5_000);
    harness.heartbeat({ memberId: ids.a ?? '', groupInstanceId: 'a', generationId: 2 });
    harness.advance(5_000);
    assert.deepEqual(
      harness.describe().members.map(({ groupInstanceId }) => groupInstanceId),
      ['a'],
    );
  });

  it('does not block members that join after the rebalance timeout', () => {
    const harness = new ShardHarness();
    const request = { rebalanceTimeoutMs: 20_000, sessionTimeoutMs: 200_000 };
    const joins = ['a', 'b', 'c'].map((groupInstanceId) => harness.join({ groupInstanceId, ...request }));
    harness.waitOutInitialDelay();
    harness.settle(joins.map((joined) => ({ id: joined.value.memberId, joined })));
    harness.leave([{ groupInstanceId: 'a' }]);
    harness.advance(20_000);
    assert.equal(harness.describe().groupState, 'PreparingRebalance', 'no member has rejoined');
    const joined = harness.join({ groupInstanceId: 'b', ...request });
    harness.advance(19_999);
    assert.ok(!joined.hasResponse);
    harness.advance(1);
    assert.equal(joined.value.generationId, 2);
  });

  it('is not expected to sync under its old ID', () => {
    const harness = new ShardHarness();
    const request = { sessionTimeoutMs: 200_000 };
    const [first] = ['a', 'b'].map((groupInstanceId) => harness.join({ groupInstanceId, ...request }));
    harness.waitOutInitialDelay();
    harness.sync({ memberId: first?.value.memberId ?? '' });
    harness.join({ groupInstanceId: 'b', ...request });
    harness.advance(60_000);
    assert.equal(harness.describe().groupState, 'Stable');
  });

  it('does not cause an endless timer loop with a rebalance timeout of 0', () => {
    // The member sets the timeout in a stable group. In a first join, its SyncGroup would time out immediately.
    const { harness } = staticGroup();
    const request = { groupInstanceId: 'b', rebalanceTimeoutMs: 0, sessionTimeoutMs: 30_000 };
    const restartedId = harness.join(request).value.memberId;
    harness.leave([{ groupInstanceId: 'a' }]);
    harness.advance(29_000);
    const { groupState, members } = harness.describe();
    assert.deepEqual(
      [groupState, members.map(({ memberId }) => memberId)],
      ['PreparingRebalance', [restartedId]],
    );
  });
});

describe('replaced member ID of a static member', () => {
  const fenced: readonly [what: string, use: (group: StaticGroup, memberId: string) => number][] = [
    ['heartbeat', ({ harness }, memberId) => harness.heartbeat({ memberId, groupInstanceId: 'b' })],
    ['join', ({ harness }, memberId) => harness.join({ memberId, groupInstanceId: 'b' }).value.errorCode],
    ['sync', ({ harness }, memberId) => harness.sync({ memberId, groupInstanceId: 'b' }).value.errorCode],
    [
      'leave',
      ({ harness }, memberId) =>
        harness.leave([{ memberId, groupInstanceId: 'b' }]).members[0]?.errorCode ?? 0,
    ],
    [
      'commit',
      ({ harness }, memberId) =>
        harness.commitOffsets({ 0: 1 }, { memberId, groupInstanceId: 'b', generationIdOrMemberEpoch: 1 })
          .value.topics[0]?.partitions[0]?.errorCode ?? 0,
    ],
  ];
  for (const [what, send] of fenced) {
    it(`cannot ${what}`, () => {
      const group = staticGroup();
      const old = group.ids.b ?? '';
      group.harness.join({ groupInstanceId: 'b' });
      assertError(send(group, old), 'FENCED_INSTANCE_ID');
      assert.equal(group.harness.describe().members.length, 2);
    });
  }
});

describe('LeaveGroup from an admin client', () => {
  it('removes a static member by instance ID', () => {
    const { harness } = staticGroup();
    const { members } = harness.leave([{ groupInstanceId: 'a' }, { groupInstanceId: 'ghost' }]);
    assert.deepEqual(
      members.map(({ errorCode }) => errorCode),
      [0, errorCodes.UNKNOWN_MEMBER_ID],
    );
    assert.deepEqual(
      harness.describe().members.map(({ groupInstanceId }) => groupInstanceId),
      ['b'],
    );
    const event = harness.events.findLast(({ type }) => type === 'rebalance');
    assert.deepEqual(event?.type === 'rebalance' && event.reason, {
      type: 'memberLeft',
      memberIds: ['a'],
      clientReason: null,
    });
  });
});
