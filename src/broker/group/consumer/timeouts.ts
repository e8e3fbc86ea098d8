/**
 * By when members of a consumer group are expected to be heard of, to give up partitions, and to join again.
 */
import { getNumericGroupConfig } from '../groupConfigs.ts';
import { MemberTimers, revocationTimer } from '../memberTimers.ts';
import type { ShardState } from '../shardState.ts';
import type { ConsumerGroup } from './group.ts';
import { ConsumerGroupChange, commitConsumerGroupChange } from './groupChange.ts';
import { type ConsumerMember, isClassicMember } from './member.ts';
import { removeUnusedPatterns } from './patterns.ts';
import { writeMemberTombstones } from './subscribe.ts';

export const consumerTimers: MemberTimers<ConsumerGroup, ConsumerGroupChange> = new MemberTimers({
  getGroups: ({ consumerGroups }) => consumerGroups,
  removeMember: (group, memberId) => removeConsumerMembers(group, [memberId]),
  commit: commitConsumerGroupChange,
});

/** Expects the next heartbeat within the session timeout. */
export function scheduleSessionTimeout(
  shard: ShardState,
  groupId: string,
  { memberId, metadata }: ConsumerMember,
): void {
  const timeoutMs =
    metadata.classicMemberMetadata?.sessionTimeoutMs ??
    getNumericGroupConfig(shard.configs, groupId, 'consumer.session.timeout.ms');
  consumerTimers.scheduleSessionTimeout(shard, groupId, memberId, timeoutMs);
}

/** All at once: another coordinator, or another kind of group, has expected them so far. */
export function scheduleAllTimeouts(shard: ShardState, { groupId, members }: ConsumerGroup): void {
  for (const member of members.values()) {
    scheduleSessionTimeout(shard, groupId, member);
    updateRevocationTimeout(shard, groupId, member);
  }
}

/** The log is read: members are expected to be heard of from now on. */
export function startConsumerGroups(shard: ShardState): void {
  for (const group of shard.consumerGroups.values()) scheduleAllTimeouts(shard, group);
}

/**
 * Expects a member of the classic protocol, which was told to join again, to do so within its rebalance
 * timeout.
 */
export function scheduleRejoinTimeout(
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
export function updateRevocationTimeout(shard: ShardState, groupId: string, member: ConsumerMember): void {
  const { memberId, state, metadata } = member;
  if (state !== 'unrevoked' || isClassicMember(member))
    shard.timers.cancel(groupId, revocationTimer(memberId));
  else consumerTimers.scheduleRevocationTimeout(shard, groupId, member, metadata.rebalanceTimeoutMs);
}

/**
 * The group without some members, in a new epoch: the others share their partitions with the next heartbeats.
 */
export function removeConsumerMembers(
  group: ConsumerGroup,
  memberIds: Iterable<string>,
): ConsumerGroupChange {
  const change = new ConsumerGroupChange(group);
  for (const memberId of memberIds) writeMemberTombstones(change, memberId);
  removeUnusedPatterns(change);
  change.write({ type: 'group', epoch: group.epoch + 1 });
  return change;
}
