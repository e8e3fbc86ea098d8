import assert from 'node:assert/strict';
import { assertError, context, ShardHarness } from './shardHarness.ts';

describe('Heartbeat', () => {
  const cases = [
    ['an empty group id', { groupId: '' }, 'INVALID_GROUP_ID'],
    ['an unknown group', { groupId: 'other' }, 'UNKNOWN_MEMBER_ID'],
    ['an unknown member', { memberId: 'ghost' }, 'UNKNOWN_MEMBER_ID'],
    ['another generation', { generationId: 0 }, 'ILLEGAL_GENERATION'],
    ['a valid request', {}, 'NONE'],
  ] as const;
  for (const [what, request, error] of cases) {
    it(`returns ${error} for ${what}`, () => {
      const harness = new ShardHarness();
      const { ids } = harness.stable(1);
      assertError(harness.heartbeat({ memberId: ids[0] ?? '', ...request }), error);
    });
  }

  it('succeeds during CompletingRebalance', () => {
    const harness = new ShardHarness();
    const { id } = harness.joinNew();
    harness.advance(3_000);
    assert.equal(harness.describe().groupState, 'CompletingRebalance');
    assertError(harness.heartbeat({ memberId: id }), 'NONE');
  });
});

describe('member session', () => {
  it('stays alive while heartbeats arrive', () => {
    const harness = new ShardHarness();
    const { ids } = harness.stable(1);
    for (let round = 0; round < 10; round++) {
      harness.advance(9_999);
      assertError(harness.heartbeat({ memberId: ids[0] ?? '' }), 'NONE');
    }
  });

  it('expires after the session timeout and triggers a rebalance', () => {
    const harness = new ShardHarness();
    const { ids, leader } = harness.stable(2);
    const [other = ''] = ids.filter((id) => id !== leader);
    harness.advance(9_000);
    harness.heartbeat({ memberId: other });
    harness.advance(1_000);
    assertError(harness.heartbeat({ memberId: other }), 'REBALANCE_IN_PROGRESS');
    assertError(harness.heartbeat({ memberId: leader }), 'UNKNOWN_MEMBER_ID');
    const event = harness.events.findLast(({ type }) => type === 'rebalance');
    assert.deepEqual(event?.type === 'rebalance' && event.reason, {
      type: 'sessionTimeout',
      memberId: leader,
    });
    assert.equal(harness.join({ memberId: other }).value.leader, other);
  });

  it('is extended by heartbeats during a rebalance', () => {
    const harness = new ShardHarness();
    const { ids } = harness.stable(1, { rebalanceTimeoutMs: 60_000 });
    harness.joinNew();
    for (let round = 0; round < 5; round++) {
      harness.advance(9_999);
      assertError(harness.heartbeat({ memberId: ids[0] ?? '' }), 'REBALANCE_IN_PROGRESS');
    }
  });

  it('does not expire while a known member waits for the rebalance', () => {
    const harness = new ShardHarness();
    const { ids, leader } = harness.stable(2);
    const [other = ''] = ids.filter((id) => id !== leader);
    const waiting = harness.join({ memberId: leader });
    for (let round = 0; round < 5; round++) {
      harness.advance(9_999);
      harness.heartbeat({ memberId: other });
    }
    assert.ok(!waiting.hasResponse);
    harness.join({ memberId: other });
    assert.equal(waiting.value.generationId, 2);
  });

  it('does not expire while a member waits for its assignment', () => {
    const harness = new ShardHarness();
    const [first, second] = [harness.joinNew(), harness.joinNew()];
    harness.waitOutInitialDelay();
    const waiting = harness.sync({ memberId: second.id });
    for (let round = 0; round < 3; round++) {
      harness.advance(9_999);
      harness.heartbeat({ memberId: first.id });
    }
    assert.ok(!waiting.hasResponse);
    harness.sync({ memberId: first.id });
    assertError(waiting.value.errorCode, 'NONE');
    harness.advance(9_999);
    assertError(harness.heartbeat({ memberId: second.id }), 'NONE');
  });

  it('expires after a new member has waited for five minutes', () => {
    const harness = new ShardHarness();
    const { ids } = harness.stable(1, { rebalanceTimeoutMs: 900_000 });
    const { id, joined } = harness.joinNew({ rebalanceTimeoutMs: 900_000 });
    for (let elapsed = 0; elapsed < 300_000; elapsed += 5_000) {
      assert.ok(!joined.hasResponse, `after ${elapsed}`);
      harness.advance(5_000);
      harness.heartbeat({ memberId: ids[0] ?? '' });
    }
    assertError(joined.value.errorCode, 'UNKNOWN_MEMBER_ID');
    assert.ok(!harness.describe().members.some(({ memberId }) => memberId === id));
  });

  it('starts when the join phase ends', () => {
    const harness = new ShardHarness();
    harness.joinNew();
    harness.advance(3_000);
    harness.advance(9_999);
    assert.equal(harness.describe().members.length, 1);
    harness.advance(1);
    assert.equal(harness.describe().members.length, 0);
  });

  it('lets the join phase complete when it expires', () => {
    const harness = new ShardHarness();
    const { ids, leader } = harness.stable(2);
    const waiting = harness.join({ memberId: ids.find((id) => id !== leader) ?? '' });
    harness.join({ memberId: 'nobody' });
    const newMember = harness.joinNew();
    assert.ok(!newMember.joined.hasResponse);
    harness.advance(10_000);
    assert.equal(newMember.joined.value.generationId, 2);
    assertError(waiting.value.errorCode, 'NONE');
  });

  it('is extended by offset commits', () => {
    const harness = new ShardHarness();
    const { ids } = harness.stable(1);
    for (let round = 0; round < 5; round++) {
      harness.advance(9_999);
      harness.commitOffsets({ 0: round }, { memberId: ids[0] ?? '', generationIdOrMemberEpoch: 1 });
    }
    assertError(harness.heartbeat({ memberId: ids[0] ?? '' }), 'NONE');
  });
});

describe('LeaveGroup', () => {
  it('removes the member immediately and triggers a rebalance', () => {
    const harness = new ShardHarness();
    const { ids, leader } = harness.stable(2);
    const [other = ''] = ids.filter((id) => id !== leader);
    const { errorCode, members } = harness.leave([{ memberId: leader, reason: 'closing' }]);
    assertError(errorCode, 'NONE');
    assert.deepEqual(members, [{ memberId: leader, groupInstanceId: null, errorCode: 0 }]);
    assertError(harness.heartbeat({ memberId: other }), 'REBALANCE_IN_PROGRESS');
    const event = harness.events.findLast(({ type }) => type === 'rebalance');
    assert.deepEqual(event?.type === 'rebalance' && event.reason, {
      type: 'memberLeft',
      memberIds: [leader],
      clientReason: 'closing',
    });
  });

  it('returns a result for each member from v3', () => {
    const harness = new ShardHarness();
    const { ids } = harness.stable(2);
    const { errorCode, members } = harness.leave([
      { memberId: ids[0] ?? '' },
      { memberId: 'ghost' },
      { groupInstanceId: 'ghost' },
      {},
    ]);
    assertError(errorCode, 'NONE');
    assert.deepEqual(
      members.map((member) => member.errorCode),
      [0, 25, 25, 25],
    );
  });

  it("returns the member's error at the top level up to v2", () => {
    const harness = new ShardHarness();
    const { ids } = harness.stable(1);
    assertError(harness.leave([{ memberId: 'ghost' }], 2).errorCode, 'UNKNOWN_MEMBER_ID');
    const response = harness.leave([{ memberId: ids[0] ?? '' }], 0);
    assertError(response.errorCode, 'NONE');
    assert.deepEqual(response.members, []);
    assert.equal(harness.describe().groupState, 'Empty');
  });

  it('returns UNKNOWN_MEMBER_ID for an unknown group', () => {
    const harness = new ShardHarness();
    assertError(harness.leave([{ memberId: 'ghost' }]).members[0]?.errorCode ?? 0, 'UNKNOWN_MEMBER_ID');
    assertError(harness.leave([{ memberId: 'ghost' }], 1).errorCode, 'UNKNOWN_MEMBER_ID');
  });

  it("fails the member's pending JoinGroup request", () => {
    const harness = new ShardHarness();
    const { ids, leader } = harness.stable(2);
    const [other = ''] = ids.filter((id) => id !== leader);
    const waiting = harness.join({ memberId: leader });
    harness.leave([{ memberId: leader }]);
    assertError(waiting.value.errorCode, 'UNKNOWN_MEMBER_ID');
    const rejoined = harness.join({ memberId: other });
    const syncing = harness.sync({ memberId: other, generationId: rejoined.value.generationId });
    assertError(syncing.value.errorCode, 'NONE');
  });

  it("fails the member's pending SyncGroup request", () => {
    const harness = new ShardHarness();
    const [, second] = [harness.joinNew(), harness.joinNew()];
    harness.waitOutInitialDelay();
    const syncing = harness.sync({ memberId: second?.id ?? '' });
    harness.leave([{ memberId: second?.id ?? '' }]);
    assertError(syncing.value.errorCode, 'UNKNOWN_MEMBER_ID');
  });

  it('stops waiting for a pending member that leaves', () => {
    const harness = new ShardHarness();
    const { leader } = harness.stable(1);
    const { memberId } = harness.join().value;
    const waiting = harness.join({ memberId: leader });
    assert.ok(!waiting.hasResponse);
    assertError(harness.leave([{ memberId }]).members[0]?.errorCode ?? -1, 'NONE');
    assert.equal(waiting.value.generationId, 2);
  });

  it('rejects an empty group ID', () => {
    assertError(new ShardHarness().leave([{ memberId: 'x' }, {}]).errorCode, 'NONE');
    const harness = new ShardHarness();
    harness.shard.leaveGroup({ groupId: '', memberId: '', members: [] }, context(5), ({ errorCode }) =>
      assertError(errorCode, 'INVALID_GROUP_ID'),
    );
  });
});
