import assert from 'node:assert/strict';
import { errorCodes } from '../../../../../src/formats/protocol/errors.ts';
import { assertError, groupId, protocols, ShardHarness } from './shardHarness.ts';

describe('first rebalance of an empty group', () => {
  it('waits for more members during the initial delay', () => {
    const harness = new ShardHarness();
    const { joined } = harness.joinNew();
    harness.advance(2_999);
    assert.ok(!joined.hasResponse);
    harness.advance(1);
    assert.equal(joined.value.generationId, 1);
  });

  it('extends the delay while new members join', () => {
    const harness = new ShardHarness();
    const { joined } = harness.joinNew();
    harness.advance(2_000);
    harness.joinNew();
    harness.advance(3_999);
    assert.ok(!joined.hasResponse);
    harness.advance(1);
    assert.equal(joined.value.members.length, 2);
  });

  it('waits no longer than the rebalance timeout in total', () => {
    const harness = new ShardHarness();
    const { joined } = harness.joinNew({ rebalanceTimeoutMs: 10_000 });
    for (let elapsed = 1_000; elapsed < 10_000; elapsed += 1_000) {
      harness.advance(1_000);
      harness.joinNew({ rebalanceTimeoutMs: 10_000 });
      assert.ok(!joined.hasResponse, `at ${elapsed}`);
    }
    harness.advance(1_000);
    assert.equal(joined.value.members.length, 10);
  });

  it('does not wait if the delay is 0', () => {
    const harness = new ShardHarness({ configs: { initialRebalanceDelayMs: 0 } });
    const { joined } = harness.joinNew();
    harness.advance(0);
    assert.equal(joined.value.generationId, 1);
  });

  it('applies the delay again after the group becomes empty', () => {
    const harness = new ShardHarness();
    const { ids } = harness.stable(1);
    harness.leave([{ memberId: ids[0] ?? '' }]);
    assert.equal(harness.describe().groupState, 'Empty');
    const { joined } = harness.joinNew();
    harness.advance(2_999);
    assert.ok(!joined.hasResponse);
    harness.advance(1);
    assert.equal(joined.value.generationId, 3);
  });
});

describe('rebalance', () => {
  it('completes as soon as all members have joined', () => {
    const harness = new ShardHarness();
    const { ids } = harness.stable(2);
    const newMember = harness.joinNew();
    const rejoined = ids.map((memberId) => harness.join({ memberId }));
    assert.deepEqual(
      [newMember.joined, ...rejoined].map(({ value }) => value.generationId),
      [2, 2, 2],
    );
    assert.equal(harness.describe().groupState, 'CompletingRebalance');
  });

  it('removes members that do not rejoin within the longest rebalance timeout', () => {
    const harness = new ShardHarness();
    const { ids, leader } = harness.stable(2, { sessionTimeoutMs: 120_000 });
    const newMember = harness.joinNew({ rebalanceTimeoutMs: 90_000, sessionTimeoutMs: 120_000 });
    const rejoined = harness.join({ memberId: leader, sessionTimeoutMs: 120_000 });
    harness.advance(89_999);
    assert.ok(!rejoined.hasResponse);
    harness.advance(1);
    assert.equal(rejoined.value.generationId, 2);
    assert.deepEqual(
      rejoined.value.members.map(({ memberId }) => memberId),
      [leader, newMember.id],
    );
    const removedId = ids.find((id) => id !== leader) ?? '';
    assertError(harness.heartbeat({ memberId: removedId, generationId: 2 }), 'UNKNOWN_MEMBER_ID');
    const event = harness.events.findLast(({ type }) => type === 'generation');
    assert.deepEqual(event?.type === 'generation' && event.removedMemberIds, [removedId]);
  });

  it('elects the oldest joined member if the previous leader does not rejoin', () => {
    const harness = new ShardHarness();
    const { ids, leader } = harness.stable(3, { sessionTimeoutMs: 120_000 });
    const [second = '', third = ''] = ids.filter((id) => id !== leader);
    const changed = { sessionTimeoutMs: 120_000, protocols: protocols('range', 'sticky') };
    harness.join({ memberId: third, ...changed });
    const rejoined = harness.join({ memberId: second, ...changed });
    harness.advance(60_000);
    assert.equal(rejoined.value.leader, second);
  });

  it('returns REBALANCE_IN_PROGRESS to heartbeats', () => {
    const harness = new ShardHarness();
    const { ids } = harness.stable(2);
    harness.joinNew();
    for (const memberId of ids) assertError(harness.heartbeat({ memberId }), 'REBALANCE_IN_PROGRESS');
  });

  it('increments the generation each time', () => {
    const harness = new ShardHarness();
    let { leader, generation } = harness.stable(1);
    for (let expected = 2; expected < 6; expected++) {
      const joined = harness.join({ memberId: leader });
      ({ leader, generation } = harness.settle([{ id: leader, joined }]));
      assert.equal(generation, expected);
    }
  });

  it('persists the empty state when the last member leaves', () => {
    const harness = new ShardHarness();
    const { ids } = harness.stable(1);
    harness.leave([{ memberId: ids[0] ?? '' }]);
    const { groupState, members } = harness.restart().describe();
    assert.deepEqual([groupState, members], ['Empty', []]);
    assert.equal(harness.events.at(-1)?.type, 'generation');
  });

  it('keeps the previous assignment into the next generation, and clears it if that generation is aborted', () => {
    const harness = new ShardHarness();
    const { ids } = harness.stable(2);
    const assigned = (): number[] =>
      harness.describe().members.map((member) => member.memberAssignment.length);
    const changed = { protocols: protocols('range', 'sticky') };
    const joined = ids.map((memberId) => harness.join({ memberId, ...changed }));
    assert.equal(joined[0]?.value.generationId, 2);
    assert.deepEqual(assigned(), [1, 1]);
    harness.join({ memberId: ids[0] ?? '' });
    assert.equal(harness.describe().groupState, 'PreparingRebalance');
    assert.deepEqual(assigned(), [0, 0]);
  });

  it('cancels all group timers when the last member leaves', () => {
    const harness = new ShardHarness();
    const { ids } = harness.stable(2);
    harness.leave(ids.map((memberId) => ({ memberId })));
    assert.equal(harness.timers.nextDeadline(), 1_000_000 + 600_000, 'only the retention check remains');
  });

  it('emits events with the reason and the new generation', () => {
    const harness = new ShardHarness();
    const { ids } = harness.stable(1);
    const { id } = harness.joinNew({ reason: 'scaled out' });
    assert.deepEqual(
      harness.events.findLast(({ type }) => type === 'rebalance'),
      {
        type: 'rebalance',
        at: harness.now,
        groupId,
        generation: 1,
        reason: { type: 'memberJoined', memberId: id, groupInstanceId: null, clientReason: 'scaled out' },
      },
    );
    harness.join({ memberId: ids[0] ?? '' });
    assert.deepEqual(harness.events.at(-1), {
      type: 'generation',
      at: harness.now,
      groupId,
      generation: 2,
      protocolName: 'range',
      leaderId: ids[0],
      memberIds: [ids[0], id],
      removedMemberIds: [],
    });
  });
});

describe('SyncGroup', () => {
  it("returns each member's assignment after the leader's assignment is committed", () => {
    const harness = new ShardHarness();
    const [first, second] = [harness.joinNew(), harness.joinNew()];
    harness.waitOutInitialDelay();
    harness.manual = true;
    const follower = harness.sync({ memberId: second.id });
    const leader = harness.sync({
      memberId: first.id,
      assignments: [
        { memberId: first.id, assignment: Buffer.from([1]) },
        { memberId: second.id, assignment: Buffer.from([2]) },
      ],
    });
    assert.ok(!follower.hasResponse && !leader.hasResponse);
    assert.equal(harness.describe().groupState, 'CompletingRebalance');
    harness.commit();
    assert.deepEqual(leader.value, {
      throttleTimeMs: 0,
      errorCode: 0,
      protocolType: 'consumer',
      protocolName: 'range',
      assignment: Buffer.from([1]),
    });
    assert.deepEqual(follower.value.assignment, Buffer.from([2]));
    assert.equal(harness.describe().groupState, 'Stable');
    assert.equal(harness.events.at(-1)?.type, 'stable');
  });

  it('returns an empty assignment to a member that the leader omitted', () => {
    const harness = new ShardHarness();
    const [first, second] = [harness.joinNew(), harness.joinNew()];
    harness.waitOutInitialDelay();
    const follower = harness.sync({ memberId: second.id });
    harness.sync({ memberId: first.id });
    assertError(follower.value.errorCode, 'NONE');
    assert.equal(follower.value.assignment.length, 0);
  });

  it('responds immediately in a stable group', () => {
    const harness = new ShardHarness();
    const { ids } = harness.stable(2);
    assert.deepEqual(harness.sync({ memberId: ids[1] ?? '' }).value.assignment, Buffer.from([1]));
  });

  it('starts a new rebalance if the assignment cannot be written', () => {
    const harness = new ShardHarness();
    const [first, second] = [harness.joinNew(), harness.joinNew()];
    harness.waitOutInitialDelay();
    harness.manual = true;
    const responses = [harness.sync({ memberId: second.id }), harness.sync({ memberId: first.id })];
    harness.fail(errorCodes.NOT_LEADER_OR_FOLLOWER);
    for (const response of responses) assertError(response.value.errorCode, 'NOT_COORDINATOR');
    assert.equal(harness.describe().groupState, 'PreparingRebalance');
  });

  it('discards an assignment whose generation ended during the write', () => {
    const harness = new ShardHarness();
    const { id } = harness.joinNew();
    harness.waitOutInitialDelay();
    harness.manual = true;
    const response = harness.sync({
      memberId: id,
      assignments: [{ memberId: id, assignment: Buffer.from([1]) }],
    });
    harness.join({}, 3);
    assertError(response.value.errorCode, 'REBALANCE_IN_PROGRESS');
    harness.commit();
    assert.equal(harness.describe().groupState, 'PreparingRebalance');
  });

  it('fails the first of two concurrent requests from one member', () => {
    const harness = new ShardHarness();
    const [, second] = [harness.joinNew(), harness.joinNew()];
    harness.waitOutInitialDelay();
    const first = harness.sync({ memberId: second?.id ?? '' });
    const again = harness.sync({ memberId: second?.id ?? '' });
    assertError(first.value.errorCode, 'REBALANCE_IN_PROGRESS');
    assert.ok(!again.hasResponse);
  });

  it('removes members that do not sync within the rebalance timeout', () => {
    const harness = new ShardHarness();
    const [first, second] = [
      harness.joinNew({ sessionTimeoutMs: 200_000 }),
      harness.joinNew({ sessionTimeoutMs: 200_000 }),
    ];
    harness.waitOutInitialDelay();
    harness.sync({ memberId: first.id });
    assert.equal(harness.describe().groupState, 'Stable');
    harness.advance(59_999);
    assert.equal(harness.describe().members.length, 2);
    harness.advance(1);
    assert.deepEqual(
      harness.describe().members.map(({ memberId }) => memberId),
      [first.id],
    );
    const event = harness.events.findLast(({ type }) => type === 'rebalance');
    assert.deepEqual(event?.type === 'rebalance' && event.reason, {
      type: 'syncTimeout',
      memberIds: [second.id],
    });
  });

  it('releases followers if the leader never sends an assignment', () => {
    const harness = new ShardHarness();
    const [, second] = [
      harness.joinNew({ sessionTimeoutMs: 200_000 }),
      harness.joinNew({ sessionTimeoutMs: 200_000 }),
    ];
    harness.waitOutInitialDelay();
    const follower = harness.sync({ memberId: second?.id ?? '' });
    harness.advance(60_000);
    assertError(follower.value.errorCode, 'REBALANCE_IN_PROGRESS');
  });

  const cases = [
    ['an empty group id', { groupId: '' }, 5, 'INVALID_GROUP_ID'],
    ['an unknown group', { groupId: 'other' }, 5, 'UNKNOWN_MEMBER_ID'],
    ['an unknown member', { memberId: 'ghost' }, 5, 'UNKNOWN_MEMBER_ID'],
    ['an unknown instance id', { groupInstanceId: 'ghost' }, 5, 'UNKNOWN_MEMBER_ID'],
    ['another generation', { generationId: 2 }, 5, 'ILLEGAL_GENERATION'],
    ['another protocol type', { protocolType: 'connect' }, 5, 'INCONSISTENT_GROUP_PROTOCOL'],
    ['another protocol', { protocolName: 'sticky' }, 5, 'INCONSISTENT_GROUP_PROTOCOL'],
    ['no protocol, from v5 on', { protocolName: null }, 5, 'INCONSISTENT_GROUP_PROTOCOL'],
    ['no protocol type, from v5 on', { protocolType: null }, 5, 'INCONSISTENT_GROUP_PROTOCOL'],
    ['no protocol before v5', { protocolName: null, protocolType: null }, 4, 'NONE'],
  ] as const;
  for (const [what, request, version, error] of cases) {
    it(`returns ${error} for ${what}`, () => {
      const harness = new ShardHarness();
      const { ids } = harness.stable(1);
      assertError(harness.sync({ memberId: ids[0] ?? '', ...request }, version).value.errorCode, error);
    });
  }

  it('returns REBALANCE_IN_PROGRESS during the join phase', () => {
    const harness = new ShardHarness();
    const { ids } = harness.stable(1);
    harness.joinNew();
    assertError(harness.sync({ memberId: ids[0] ?? '' }).value.errorCode, 'REBALANCE_IN_PROGRESS');
  });
});
