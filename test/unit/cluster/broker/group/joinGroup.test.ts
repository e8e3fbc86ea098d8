import assert from 'node:assert/strict';
import type { JoinGroupRequest } from '../../../../../src/cluster/broker/group/messageTypes.ts';
import { type ErrorName, errorCodes } from '../../../../../src/formats/protocol/errors.ts';
import { assertError, groupId, protocols, ShardHarness } from './shardHarness.ts';

const rejections: readonly [what: string, request: Partial<JoinGroupRequest>, error: ErrorName][] = [
  ['an empty group id', { groupId: '' }, 'INVALID_GROUP_ID'],
  ['a session timeout below the minimum', { sessionTimeoutMs: 5_999 }, 'INVALID_SESSION_TIMEOUT'],
  ['a session timeout above the maximum', { sessionTimeoutMs: 1_800_001 }, 'INVALID_SESSION_TIMEOUT'],
  ['a member ID in an unknown group', { memberId: 'ghost' }, 'UNKNOWN_MEMBER_ID'],
  ['an empty protocol type', { protocolType: '' }, 'INCONSISTENT_GROUP_PROTOCOL'],
  ['no protocols', { protocols: [] }, 'INCONSISTENT_GROUP_PROTOCOL'],
];

describe('JoinGroup: validation', () => {
  for (const [what, request, error] of rejections) {
    it(`rejects ${what} with ${error}`, () => {
      const { errorCode, memberId, generationId } = new ShardHarness().join(request).value;
      assertError(errorCode, error);
      assert.equal(memberId, request.memberId ?? '');
      assert.equal(generationId, -1);
    });
  }

  it('accepts the session timeouts at both ends of the range', () => {
    const harness = new ShardHarness();
    assertError(harness.join({ sessionTimeoutMs: 6_000 }).value.errorCode, 'MEMBER_ID_REQUIRED');
    assertError(harness.join({ sessionTimeoutMs: 1_800_000 }).value.errorCode, 'MEMBER_ID_REQUIRED');
  });

  it('rejects an unknown member ID in an existing group', () => {
    const harness = new ShardHarness();
    harness.stable(1);
    assertError(harness.join({ memberId: 'ghost' }).value.errorCode, 'UNKNOWN_MEMBER_ID');
  });

  it('rejects a different protocol type, and protocols that not all members support', () => {
    const harness = new ShardHarness();
    harness.stable(1);
    assertError(harness.join({ protocolType: 'connect' }).value.errorCode, 'INCONSISTENT_GROUP_PROTOCOL');
    assertError(
      harness.join({ protocols: protocols('sticky') }).value.errorCode,
      'INCONSISTENT_GROUP_PROTOCOL',
    );
    assertError(
      harness.join({ protocols: protocols('sticky', 'range') }).value.errorCode,
      'MEMBER_ID_REQUIRED',
    );
  });

  it('rejects a new member of a full group and discards its pending ID', () => {
    const harness = new ShardHarness({ configs: { maxSize: 2 } });
    const pendingMemberId = harness.join().value.memberId;
    harness.stable(2);
    const rejected = harness.join({ memberId: pendingMemberId }).value;
    assertError(rejected.errorCode, 'GROUP_MAX_SIZE_REACHED');
    assert.equal(rejected.memberId, '');
    harness.leave([{ memberId: harness.describe().members[0]?.memberId ?? '' }]);
    assertError(harness.join({ memberId: pendingMemberId }).value.errorCode, 'UNKNOWN_MEMBER_ID');
  });

  it('counts only joined members towards the maximum size during a rebalance', () => {
    const harness = new ShardHarness({ configs: { maxSize: 2 } });
    const { ids } = harness.stable(2);
    const first = harness.join({ memberId: ids[0] ?? '' });
    const newMember = harness.join({}, 3);
    assert.ok(!first.hasResponse && !newMember.hasResponse);
    assertError(harness.join({ memberId: ids[1] ?? '' }).value.errorCode, 'GROUP_MAX_SIZE_REACHED');
  });
});

describe('JoinGroup: member IDs', () => {
  it('returns MEMBER_ID_REQUIRED to a new dynamic member from v4', () => {
    const { errorCode, memberId } = new ShardHarness().join({}, 4, 'app').value;
    assertError(errorCode, 'MEMBER_ID_REQUIRED');
    assert.match(memberId, /^app-/);
  });

  it('admits a new member directly before v4', () => {
    const harness = new ShardHarness();
    const joined = harness.join({}, 3);
    assert.ok(!joined.hasResponse);
    harness.advance(3_000);
    assertError(joined.value.errorCode, 'NONE');
    assert.match(joined.value.memberId, /^client-/);
  });

  it('admits a static member directly, with an ID based on its instance ID', () => {
    const harness = new ShardHarness();
    const joined = harness.join({ groupInstanceId: 'pod-1' }, 9);
    harness.advance(3_000);
    assert.match(joined.value.memberId, /^pod-1-/);
  });

  it('expires a pending ID after the session timeout', () => {
    const harness = new ShardHarness();
    harness.stable(1);
    const { memberId } = harness.join({ sessionTimeoutMs: 7_000 }).value;
    harness.advance(7_000);
    assertError(harness.join({ memberId }).value.errorCode, 'UNKNOWN_MEMBER_ID');
  });

  it('delays a rebalance for pending members', () => {
    const harness = new ShardHarness();
    const { leader } = harness.stable(1);
    const { memberId } = harness.join({ sessionTimeoutMs: 8_000 }).value;
    const rejoined = harness.join({ memberId: leader });
    assert.ok(!rejoined.hasResponse);
    const joined = harness.join({ memberId });
    assert.equal(rejoined.value.generationId, 2);
    assert.equal(joined.value.generationId, 2);
  });

  it('stops waiting when a pending ID expires', () => {
    const harness = new ShardHarness();
    const { leader } = harness.stable(1);
    harness.join({ sessionTimeoutMs: 8_000 });
    const rejoined = harness.join({ memberId: leader });
    harness.advance(8_000);
    assert.equal(rejoined.value.generationId, 2);
  });

  it('rejects a static member that uses the pending ID of a dynamic member', () => {
    const harness = new ShardHarness();
    const { memberId } = harness.join().value;
    assertError(harness.join({ memberId, groupInstanceId: 'pod-1' }).value.errorCode, 'UNKNOWN_SERVER_ERROR');
  });

  it('limits the number of pending IDs', () => {
    const harness = new ShardHarness();
    for (let index = 0; index < 10_000; index++) harness.join();
    assertError(harness.join().value.errorCode, 'GROUP_MAX_SIZE_REACHED');
    harness.advance(10_000);
    assertError(harness.join().value.errorCode, 'MEMBER_ID_REQUIRED');
  });
});

describe('JoinGroup: rejoining', () => {
  it('returns the current generation to a member that retries after a lost response', () => {
    const harness = new ShardHarness();
    const joins = [harness.joinNew(), harness.joinNew()];
    harness.waitOutInitialDelay();
    const again = joins.map(({ id }) => harness.join({ memberId: id }).value);
    assert.deepEqual(
      again,
      joins.map(({ joined }) => joined.value),
    );
    assert.equal(harness.describe().groupState, 'CompletingRebalance');
  });

  it('does not rebalance when a follower rejoins with the same protocols', () => {
    const harness = new ShardHarness();
    const { ids, leader } = harness.stable(2);
    const follower = ids.find((id) => id !== leader) ?? '';
    const { errorCode, generationId, members } = harness.join({ memberId: follower }).value;
    assertError(errorCode, 'NONE');
    assert.deepEqual([generationId, members], [1, []]);
    assert.equal(harness.describe().groupState, 'Stable');
  });

  it('rebalances when the leader rejoins a stable group', () => {
    const harness = new ShardHarness();
    const { leader } = harness.stable(2);
    assert.ok(!harness.join({ memberId: leader, reason: 'new partitions' }).hasResponse);
    assert.equal(harness.describe().groupState, 'PreparingRebalance');
    assert.deepEqual(
      harness.events.findLast(({ type }) => type === 'rebalance'),
      {
        type: 'rebalance',
        at: harness.now,
        groupId,
        generation: 1,
        reason: { type: 'leaderRejoined', memberId: leader, clientReason: 'new partitions' },
      },
    );
  });

  for (const [what, changed] of [
    ['different metadata', [{ name: 'range', metadata: Buffer.from([0, 0]) }]],
    ['an additional protocol', protocols('range', 'sticky')],
  ] as const) {
    it(`rebalances when a follower rejoins with ${what}`, () => {
      const harness = new ShardHarness();
      const { ids, leader } = harness.stable(2);
      const follower = ids.find((id) => id !== leader) ?? '';
      assert.ok(!harness.join({ memberId: follower, protocols: changed }).hasResponse);
      const event = harness.events.findLast(({ type }) => type === 'rebalance');
      assert.equal(event?.type === 'rebalance' && event.reason.type, 'metadataChanged');
    });
  }

  it('rebalances and fails pending SyncGroup requests when metadata changes before the assignment', () => {
    const harness = new ShardHarness();
    const joins = [harness.joinNew(), harness.joinNew()];
    harness.waitOutInitialDelay();
    const [first, second] = joins.map(({ id }) => id) as [string, string];
    const waiting = harness.sync({ memberId: second });
    assert.ok(!harness.join({ memberId: first, protocols: protocols('range', 'sticky') }).hasResponse);
    assertError(waiting.value.errorCode, 'REBALANCE_IN_PROGRESS');
  });

  it('fails the first of two concurrent requests from one member', () => {
    const harness = new ShardHarness();
    const { leader } = harness.stable(2);
    const first = harness.join({ memberId: leader });
    const second = harness.join({ memberId: leader });
    assertError(first.value.errorCode, 'REBALANCE_IN_PROGRESS');
    assert.ok(!second.hasResponse);
  });
});

describe('JoinGroup: response', () => {
  it('sends members and subscriptions only to the leader', () => {
    const harness = new ShardHarness();
    const [first, second] = [harness.joinNew(), harness.joinNew({ protocols: protocols('range', 'sticky') })];
    harness.waitOutInitialDelay();
    const leader = first.joined.value;
    assert.deepEqual(
      { ...leader, members: leader.members.map(({ memberId }) => memberId) },
      {
        throttleTimeMs: 0,
        errorCode: 0,
        generationId: 1,
        protocolType: 'consumer',
        protocolName: 'range',
        leader: first.id,
        skipAssignment: false,
        memberId: first.id,
        members: [first.id, second.id],
      },
    );
    assert.deepEqual(leader.members[1]?.metadata, protocols('range')[0]?.metadata);
    assert.deepEqual([second.joined.value.leader, second.joined.value.members], [first.id, []]);
  });

  it('copies subscriptions out of the request buffer', () => {
    const harness = new ShardHarness();
    const metadata = Buffer.from([7]);
    const joined = harness.join({ protocols: [{ name: 'range', metadata }] }, 3);
    metadata[0] = 8;
    harness.advance(3_000);
    assert.deepEqual(joined.value.members[0]?.metadata, Buffer.from([7]));
  });

  it('uses the session timeout as the rebalance timeout in v0', () => {
    const harness = new ShardHarness();
    const joined = harness.join({ sessionTimeoutMs: 70_000, rebalanceTimeoutMs: -1 }, 0);
    harness.waitOutInitialDelay();
    const { memberId } = joined.value;
    harness.settle([{ id: memberId, joined }]);
    const newMember = harness.join({ sessionTimeoutMs: 6_000, rebalanceTimeoutMs: -1 }, 0);
    harness.advance(69_999);
    harness.heartbeat({ memberId });
    assert.ok(!newMember.hasResponse);
    harness.advance(1);
    assert.equal(newMember.value.generationId, 2);
  });
});

describe('JoinGroup: protocol selection', () => {
  const votes: readonly [what: string, members: readonly (readonly string[])[], chosen: string][] = [
    ['the only protocol', [['range']], 'range'],
    [
      'the protocol that most members prefer',
      [
        ['a', 'b'],
        ['b', 'a'],
        ['b', 'a'],
      ],
      'b',
    ],
    [
      'the protocol with the first vote in a tie',
      [
        ['a', 'b'],
        ['b', 'a'],
      ],
      'a',
    ],
    [
      'a common protocol, even if no member prefers it',
      [
        ['a', 'c'],
        ['b', 'c'],
      ],
      'c',
    ],
  ];
  for (const [what, members, chosen] of votes) {
    it(`selects ${what}`, () => {
      const harness = new ShardHarness();
      const joins = members.map((names) => harness.joinNew({ protocols: protocols(...names) }));
      harness.waitOutInitialDelay();
      for (const { joined } of joins) assert.equal(joined.value.protocolName, chosen);
    });
  }
});

describe('JoinGroup: persisting a new group', () => {
  it('writes the group, so that it survives a failover', () => {
    const harness = new ShardHarness();
    harness.join();
    assert.equal(harness.log.length, 1);
    assert.equal(harness.restart().describe().groupState, 'Empty');
  });

  it('discards the group and fails pending joins if the write fails', () => {
    const harness = new ShardHarness({ manual: true });
    const joined = harness.join({}, 3);
    harness.fail(errorCodes.NOT_ENOUGH_REPLICAS);
    assertError(joined.value.errorCode, 'COORDINATOR_NOT_AVAILABLE');
    assertError(harness.describe().errorCode, 'GROUP_ID_NOT_FOUND');
    harness.advance(600_000);
    assert.equal(harness.describe().groupState, 'Dead');
  });

  it('keeps the group if only replication times out', () => {
    const harness = new ShardHarness({ manual: true });
    const joined = harness.join({}, 3);
    harness.timeOut();
    harness.advance(3_000);
    assert.equal(joined.value.generationId, 1);
  });

  it('keeps the group if it reached a generation before the write failed', () => {
    const harness = new ShardHarness({ manual: true });
    const joined = harness.join({}, 3);
    harness.advance(3_000);
    harness.fail(errorCodes.NOT_ENOUGH_REPLICAS);
    assert.equal(joined.value.generationId, 1);
    assert.equal(harness.describe().groupState, 'CompletingRebalance');
  });
});
