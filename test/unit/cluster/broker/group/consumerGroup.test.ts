/**
 * Tests consumer groups (KIP-848): joining, assignment, revocation, fencing and migration from the classic
 * protocol.
 */
import assert from 'node:assert/strict';
import {
  readAssignment,
  writeAssignment,
} from '../../../../../src/cluster/broker/group/consumer/consumerProtocol.ts';
import { partitionKey } from '../../../../../src/cluster/broker/partitionKey.ts';
import { errorByCode, errorCodes } from '../../../../../src/formats/protocol/errors.ts';
import { commitErrors, commitTopic, directory, groupId, ShardHarness, topicIds } from './shardHarness.ts';
import { TestConsumerMember } from './testConsumerMember.ts';

const getTopicId = (name: string): string => topicIds.get(name) ?? '';
const allPartitions = (...names: string[]): string[] =>
  names.flatMap((name) => [0, 1, 2].map((index) => partitionKey(getTopicId(name), index)));

/** Sends enough heartbeats from all members for the assignment to converge. */
function settle(...members: readonly TestConsumerMember[]): void {
  for (let round = 0; round < 6; round += 1) for (const member of members) member.heartbeat();
}

describe('consumer group', () => {
  it('assigns all partitions to its only member immediately', () => {
    const harness = new ShardHarness();
    const member = new TestConsumerMember(harness, 'a', ['created', 'shipped']);
    assert.deepEqual(member.owned, allPartitions('created', 'shipped'));
    assert.equal(member.epoch, 1);
    const [listed] = harness.shard.listGroups({ states: [], types: ['Consumer'] });
    assert.deepEqual(listed, {
      groupId,
      protocolType: 'consumer',
      groupState: 'Stable',
      groupType: 'consumer',
    });
    assert.deepEqual(harness.shard.listGroups({ states: [], types: ['classic'] }), []);
    assert.equal(harness.describe().groupState, 'Dead', 'it is not a classic group');
  });

  it('reassigns a partition only after its owner has revoked it', () => {
    const harness = new ShardHarness();
    const first = new TestConsumerMember(harness, 'a', ['created', 'shipped']);
    const second = new TestConsumerMember(harness, 'b', ['created', 'shipped']);
    assert.deepEqual(second.owned, []);
    first.skipsAcknowledgement = true;
    first.heartbeat();
    second.heartbeat();
    assert.deepEqual(second.owned, [], 'the first member has not acknowledged the revocation');
    assert.equal(harness.shard.describeConsumerGroup(groupId, false).groupState, 'Reconciling');
    first.skipsAcknowledgement = false;
    settle(first, second);
    assert.deepEqual([first.owned.length, second.owned.length], [3, 3]);
    assert.deepEqual([...first.owned, ...second.owned].sort(), allPartitions('created', 'shipped'));
    assert.equal(harness.shard.describeConsumerGroup(groupId, false).groupState, 'Stable');
  });

  it('computes a new assignment at most once per consumer.assignment.interval.ms', () => {
    const getGroupConfig = (_groupId: string, name: string): string | undefined =>
      name === 'consumer.assignment.interval.ms' ? '2000' : undefined;
    const harness = new ShardHarness({ configs: { getGroupConfig } });
    const first = new TestConsumerMember(harness, 'a', ['created']);
    const second = new TestConsumerMember(harness, 'b', ['created']);
    settle(first, second);
    assert.deepEqual([first.owned.length, second.owned.length], [3, 0]);
    assert.equal(harness.shard.describeConsumerGroup(groupId, false).groupState, 'Assigning');
    harness.advance(2_000);
    settle(first, second);
    assert.deepEqual([first.owned.length, second.owned.length].sort(), [1, 2]);
  });

  it('removes a member that does not revoke partitions in time, even if it sends heartbeats', () => {
    const harness = new ShardHarness();
    const first = new TestConsumerMember(harness, 'a', ['created']);
    const second = new TestConsumerMember(harness, 'b', ['created']);
    first.skipsAcknowledgement = true;
    for (let round = 0; round < 13; round += 1) {
      first.heartbeat();
      second.heartbeat();
      harness.advance(5_000);
    }
    assert.equal(first.error, 'UNKNOWN_MEMBER_ID');
    second.heartbeat();
    assert.deepEqual(second.owned, allPartitions('created'));
  });

  it('reassigns the partitions of a member that leaves or times out', () => {
    const harness = new ShardHarness();
    const members = ['a', 'b', 'c'].map((name) => new TestConsumerMember(harness, name, ['created']));
    const [a, b, c] = members as [TestConsumerMember, TestConsumerMember, TestConsumerMember];
    settle(a, b, c);
    assert.deepEqual(
      members.map(({ owned }) => owned.length),
      [1, 1, 1],
    );
    a.leave();
    settle(b, c);
    assert.equal(b.owned.length + c.owned.length, 3);
    harness.advance(30_000);
    b.heartbeat();
    harness.advance(30_000);
    settle(b);
    assert.deepEqual(b.owned, allPartitions('created'));
    c.heartbeat();
    assert.equal(c.error, 'UNKNOWN_MEMBER_ID');
  });

  it('continues unchanged after a coordinator failover', () => {
    const harness = new ShardHarness();
    const first = new TestConsumerMember(harness, 'a', ['created']);
    const second = new TestConsumerMember(harness, 'b', ['created']);
    first.skipsAcknowledgement = true;
    first.heartbeat();
    const described = harness.shard.describeConsumerGroup(groupId, false);
    const next = harness.restart();
    assert.deepEqual(next.shard.describeConsumerGroup(groupId, false), described);
    first.skipsAcknowledgement = false;
    for (const member of [first, second]) member.harness = next;
    settle(first, second);
    assert.deepEqual([first.owned.length, second.owned.length].sort(), [1, 2]);
    assert.deepEqual([...first.owned, ...second.owned].sort(), allPartitions('created'));
    next.advance(60_000);
    assert.equal(next.shard.describeConsumerGroup(groupId, false).groupState, 'Empty');
  });

  it('fences a wrong member epoch, except the previous one after a lost response', () => {
    const harness = new ShardHarness();
    const first = new TestConsumerMember(harness, 'a', ['created']);
    const second = new TestConsumerMember(harness, 'b', ['created']);
    settle(first, second);
    const { epoch } = first;
    first.epoch = epoch + 1;
    first.heartbeat();
    assert.equal(first.error, 'FENCED_MEMBER_EPOCH');
    first.epoch = epoch - 1;
    first.heartbeat();
    assert.equal(first.error, 'NONE');
    assert.equal(first.epoch, epoch);
    first.epoch = epoch - 1;
    first.owned = allPartitions('created');
    first.heartbeat();
    assert.equal(first.error, 'FENCED_MEMBER_EPOCH', 'it owns partitions outside its assignment');
  });

  it('keeps the partitions of a static member that leaves temporarily', () => {
    const harness = new ShardHarness();
    const other = new TestConsumerMember(harness, 'b', ['created']);
    const before = new TestConsumerMember(harness, 'a', ['created'], { instanceId: 'one' });
    settle(before, other);
    const duplicate = new TestConsumerMember(harness, 'c', ['created'], { instanceId: 'one' });
    assert.equal(duplicate.error, 'UNRELEASED_INSTANCE_ID');
    before.leave(-2);
    other.heartbeat();
    assert.equal(other.owned.length + before.owned.length, 3);
    const after = new TestConsumerMember(harness, 'c', ['created'], { instanceId: 'one' });
    assert.deepEqual([after.error, after.owned], ['NONE', before.owned]);
    before.heartbeat();
    assert.equal(before.error, 'FENCED_INSTANCE_ID');
    assert.equal(harness.shard.describeConsumerGroup(groupId, false).members.length, 2);
  });

  it('supports regular expression subscriptions', () => {
    const harness = new ShardHarness();
    const member = new TestConsumerMember(harness, 'a', null, { subscribedTopicRegex: 'ship.*' });
    assert.deepEqual([member.epoch, member.owned], [1, []]);
    const { groupState } = harness.shard.describeConsumerGroup(groupId, false);
    assert.equal(groupState, 'Assigning', 'the group is not reported as ready in between');
    member.heartbeat();
    assert.deepEqual([member.epoch, member.owned], [2, allPartitions('shipped')]);
    assert.equal(harness.shard.snapshotGroups()[0]?.members[0]?.hasPattern, true);
    const invalid = new TestConsumerMember(harness, 'b', null, { subscribedTopicRegex: '(ship' });
    assert.equal(invalid.error, 'INVALID_REGULAR_EXPRESSION');
    assert.equal(harness.shard.describeConsumerGroup(groupId, false).members.length, 1);
  });

  it('stays stable if a regular expression matches no topic', () => {
    const harness = new ShardHarness();
    const member = new TestConsumerMember(harness, 'a', null, { subscribedTopicRegex: 'missing.*' });
    harness.advance(10_000);
    settle(member);
    const { groupState } = harness.shard.describeConsumerGroup(groupId, false);
    assert.deepEqual([groupState, member.epoch, member.owned], ['Stable', 1, []]);
  });

  it('resolves a regular expression again if a failover lost the result', () => {
    const harness = new ShardHarness({ manual: true });
    const member = new TestConsumerMember(harness, 'a', null, { subscribedTopicRegex: 'ship.*' });
    harness.commit(1);
    member.harness = harness.restart();
    assert.equal(member.harness.shard.describeConsumerGroup(groupId, false).groupEpoch, 1);
    settle(member);
    assert.deepEqual(member.owned, allPartitions('shipped'));
  });

  it('matches a regular expression only against authorized topics', () => {
    const permissions = {
      allows: (_operation: string, _type: string, name: string) => name !== 'created',
      allowsAny: () => true,
    };
    const member = new TestConsumerMember(
      new ShardHarness(),
      'a',
      null,
      { subscribedTopicRegex: '.*' },
      permissions,
    );
    member.heartbeat();
    assert.deepEqual(member.owned, allPartitions('shipped'));
  });

  it('rejects invalid requests', () => {
    const harness = new ShardHarness();
    const joinError = (request: ConstructorParameters<typeof TestConsumerMember>[3]): string =>
      new TestConsumerMember(harness, 'a', ['created'], request).error;
    assert.equal(joinError({ rebalanceTimeoutMs: -1 }), 'INVALID_REQUEST');
    assert.equal(joinError({ topicPartitions: null }), 'INVALID_REQUEST');
    assert.equal(joinError({ memberId: '' }), 'INVALID_REQUEST');
    assert.equal(joinError({ serverAssignor: 'mine' }), 'UNSUPPORTED_ASSIGNOR');
    assert.equal(joinError({ memberEpoch: 3 }), 'GROUP_ID_NOT_FOUND');
  });

  it('validates the member ID and epoch of offset commits', () => {
    const harness = new ShardHarness();
    const member = new TestConsumerMember(harness, 'a', ['created']);
    const commit = (memberId: string, epoch: number, partition = 0) =>
      commitErrors(
        harness.commitOffsets({ [partition]: 7 }, { memberId, generationIdOrMemberEpoch: epoch }).value,
      )[0];
    assert.equal(commit('a', 1), 'NONE');
    assert.equal(commit('a', 2), 'STALE_MEMBER_EPOCH');
    assert.equal(commit('b', 1), 'UNKNOWN_MEMBER_ID');
    assert.equal(commit('', -1), 'UNKNOWN_MEMBER_ID');
    const other = new TestConsumerMember(harness, 'b', ['created']);
    settle(member, other);
    const results = [0, 1, 2].map((partition) => commit('a', 1, partition)).sort();
    assert.deepEqual(
      results,
      ['NONE', 'NONE', 'STALE_MEMBER_EPOCH'],
      'only partitions owned since that epoch are accepted',
    );
    const topics = [{ ...commitTopic('', { 0: 7, 1: 7, 2: 7 }), topicId: topicIds.get('created') ?? '' }];
    const byTopicId = harness.commitOffsets({}, { memberId: 'a', generationIdOrMemberEpoch: 1, topics }, 10);
    assert.deepEqual(commitErrors(byTopicId.value).sort(), results);
    member.leave();
    other.leave();
    assert.equal(commit('', -1), 'NONE', 'an admin client can commit');
  });

  it('converts to and from a classic group while empty, and keeps its offsets', () => {
    const harness = new ShardHarness();
    const member = new TestConsumerMember(harness, 'a', ['created']);
    harness.commitOffsets({ 1: 7 }, { memberId: 'a', generationIdOrMemberEpoch: 1 });
    member.leave();
    const { ids } = harness.stable(1);
    harness.leave([{ memberId: ids[0] ?? '' }]);
    const returning = new TestConsumerMember(harness, 'b', ['created']);
    assert.deepEqual([returning.error, returning.owned], ['NONE', allPartitions('created')]);
    const next = harness.restart();
    assert.equal(next.offset(1), 7);
    assert.deepEqual(
      next.shard.listGroups({ states: [], types: [] }).map(({ groupType }) => groupType),
      ['consumer'],
    );
  });

  it('upgrades a classic group whose members keep using the classic protocol', () => {
    const harness = new ShardHarness();
    const { id: memberId, joined } = harness.joinNew();
    harness.waitOutInitialDelay();
    const { generationId: generation } = joined.value;
    const assignments = [{ memberId, assignment: writeAssignment(allPartitions('created'), directory) }];
    harness.sync({ memberId, generationId: generation, assignments });
    const newer = new TestConsumerMember(harness, 'b', ['created']);
    assert.deepEqual([newer.error, newer.owned], ['NONE', []], 'the classic member owns all partitions');
    const classicHeartbeat = (generationId: number) =>
      errorByCode(harness.heartbeat({ memberId, generationId })).name;
    assert.equal(classicHeartbeat(generation), 'REBALANCE_IN_PROGRESS');
    const { errorCode, generationId, leader } = harness.join({ memberId }).value;
    assert.deepEqual([errorCode, leader], [0, '']);
    assert.equal(classicHeartbeat(generation), 'ILLEGAL_GENERATION');
    assert.equal(classicHeartbeat(generationId), 'NONE');
    settle(newer);
    const { assignment } = harness.sync({ memberId, generationId }).value;
    const classicPartitions = readAssignment(assignment, directory) ?? new Set();
    assert.deepEqual([...classicPartitions, ...newer.owned].sort(), allPartitions('created'));
    assert.deepEqual([classicPartitions.size, newer.owned.length].sort(), [1, 2]);
    const { members } = harness.shard.describeConsumerGroup(groupId, false);
    assert.deepEqual(members.map(({ memberType }) => memberType).sort(), [0, 1]);
    assert.equal(harness.leave([{ memberId }]).members[0]?.errorCode, 0);
    settle(newer);
    assert.deepEqual(newer.owned, allPartitions('created'));
  });

  it('can be deleted only when it is empty', () => {
    const harness = new ShardHarness();
    const member = new TestConsumerMember(harness, 'a', ['created']);
    const deleteGroup = (): string => {
      const [deleted] = harness.deleteGroups(groupId).value;
      return errorByCode(deleted?.errorCode ?? -1).name;
    };
    assert.equal(deleteGroup(), 'NON_EMPTY_GROUP');
    member.leave();
    assert.equal(deleteGroup(), 'NONE');
    assert.deepEqual(harness.restart().shard.listGroups({ states: [], types: [] }), []);
  });

  it('emits the same events as a classic group', () => {
    const harness = new ShardHarness();
    const first = new TestConsumerMember(harness, 'a', ['created']);
    const second = new TestConsumerMember(harness, 'b', ['created']);
    settle(first, second);
    second.leave();
    settle(first);
    harness.advance(60_000);
    const eventNames = harness.events.map((event) =>
      event.type === 'rebalance'
        ? event.reason.type
        : `${event.type} ${'generation' in event && event.generation}`,
    );
    assert.deepEqual(eventNames, [
      ...['memberJoined', 'generation 1', 'stable 1'],
      ...['memberJoined', 'generation 2', 'stable 2'],
      ...['memberLeft', 'generation 3', 'stable 3'],
      ...['sessionTimeout', 'generation 4'],
    ]);
  });

  it('rolls back a change if the append fails', () => {
    const harness = new ShardHarness();
    const first = new TestConsumerMember(harness, 'a', ['created']);
    harness.appendErrorCode = errorCodes.NOT_ENOUGH_REPLICAS;
    const second = new TestConsumerMember(harness, 'b', ['created']);
    assert.equal(second.error, 'COORDINATOR_NOT_AVAILABLE');
    harness.appendErrorCode = 0;
    first.heartbeat();
    assert.deepEqual([first.epoch, first.owned], [1, allPartitions('created')]);
  });

  it('does not return an assignment before it is committed', () => {
    const harness = new ShardHarness({ manual: true });
    const member = new TestConsumerMember(harness, 'a', ['created']);
    member.heartbeat();
    assert.equal(member.epoch, 0);
    harness.commit();
    assert.equal(member.epoch, 1);
  });
});
