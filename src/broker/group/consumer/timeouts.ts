/**
 * By when members of a consumer group are expected to be heard of, to give up partitions, and to join again.
 */
import { groupNumber } from '../groupConfigs.ts';
import { MemberTimers, revocationTimer } from '../memberTimers.ts';
import type { ShardState } from '../shardState.ts';
import type { ConsumerGroup } from './group.ts';
import { carryOut, GroupChange } from './groupChange.ts';
import { type ConsumerMember, isClassic } from './member.ts';
import { forgetPatterns } from './patterns.ts';
import { forgetMember } from './subscribe.ts';

export const consumerTimers: MemberTimers<ConsumerGroup, GroupChange> = new MemberTimers({
  groupsOf: ({ consumerGroups }) => consumerGroups,
  withoutMember: (group, memberId) => withoutMembers(group, [memberId]),
  carryOut,
});

/** Expects the next heartbeat within the session timeout. */
export function expectMember(
  shard: ShardState,
  groupId: string,
  { memberId, metadata }: ConsumerMember,
): void {
  const timeoutMs =
    metadata.classicMemberMetadata?.sessionTimeoutMs ??
    groupNumber(shard.configs, groupId, 'consumer.session.timeout.ms');
  consumerTimers.expectWithin(shard, groupId, memberId, timeoutMs);
}

/** All at once: another coordinator, or another kind of group, has expected them so far. */
export function expectMembers(shard: ShardState, { groupId, members }: ConsumerGroup): void {
  for (const member of members.values()) {
    expectMember(shard, groupId, member);
    expectRevocation(shard, groupId, member);
  }
}

/** The log is read: members are expected to be heard of from now on. */
export function startConsumerGroups(shard: ShardState): void {
  for (const group of shard.consumerGroups.values()) expectMembers(shard, group);
}

/**
 * Expects a member of the classic protocol, which was told to join again, to do so within its rebalance
 * timeout.
 */
export function expectRejoin(
  shard: ShardState,
  groupId: string,
  { memberId, metadata }: ConsumerMember,
): void {
  const timer = revocationTimer(memberId);
  if (shard.timers.isScheduled(groupId, timer)) return;
  shard.timers.schedule(groupId, timer, metadata.rebalanceTimeoutMs, () =>
    consumerTimers.fence(shard, groupId, memberId, 'revocationTimeout'),
  );
}

/** Expects a member that was told to give up partitions to do so within its own rebalance timeout. */
export function expectRevocation(shard: ShardState, groupId: string, member: ConsumerMember): void {
  const { memberId, state, metadata } = member;
  if (state !== 'unrevoked' || isClassic(member)) shard.timers.cancel(groupId, revocationTimer(memberId));
  else consumerTimers.expectRevocation(shard, groupId, member, metadata.rebalanceTimeoutMs);
}

/**
 * The group without some members, in a new epoch: the others share their partitions with the next heartbeats.
 */
export function withoutMembers(group: ConsumerGroup, memberIds: Iterable<string>): GroupChange {
  const change = new GroupChange(group);
  for (const memberId of memberIds) forgetMember(change, memberId);
  forgetPatterns(change);
  change.write({ type: 'group', epoch: group.epoch + 1 });
  return change;
}
