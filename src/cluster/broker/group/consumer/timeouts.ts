/** Schedules the session, revocation and rejoin timeouts of consumer group members. */
import { getNumericGroupConfig } from '../groupConfigs.ts';
import { MemberTimers, revocationTimerName } from '../memberTimers.ts';
import type { ShardState } from '../shardState.ts';
import type { ConsumerGroup } from './consumerGroup.ts';
import { ConsumerGroupChange, commitConsumerGroupChange } from './consumerGroupChange.ts';
import { type ConsumerMember, isClassicMember } from './member.ts';
import { writeMemberTombstones } from './membership.ts';
import { removeUnusedPatterns } from './patterns.ts';

export const consumerTimers: MemberTimers<ConsumerGroup, ConsumerGroupChange> = new MemberTimers({
  getGroups: ({ consumerGroups }) => consumerGroups,
  removeMember: (group, memberId) => removeConsumerMembers(group, [memberId]),
  commit: commitConsumerGroupChange,
});

/** Restarts the member's session timeout. */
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

/** Starts the timeouts of all members after the group is loaded or upgraded from a classic group. */
export function scheduleAllTimeouts(shard: ShardState, { groupId, members }: ConsumerGroup): void {
  for (const member of members.values()) {
    scheduleSessionTimeout(shard, groupId, member);
    updateRevocationTimeout(shard, groupId, member);
  }
}

/** Starts the timeouts of all consumer groups after the log is loaded. */
export function startConsumerGroups(shard: ShardState): void {
  for (const group of shard.consumerGroups.values()) scheduleAllTimeouts(shard, group);
}

/** Fences a classic member unless it rejoins within its rebalance timeout. */
export function scheduleRejoinTimeout(
  shard: ShardState,
  groupId: string,
  { memberId, metadata }: ConsumerMember,
): void {
  const timerName = revocationTimerName(memberId);
  if (shard.timers.isScheduled(groupId, timerName)) return;
  shard.timers.scheduleTimeout(groupId, timerName, metadata.rebalanceTimeoutMs, {
    deadline: 'rebalance',
    listLateMembers: () => [memberId],
    expire: () => consumerTimers.fence(shard, groupId, memberId, 'revocationTimeout'),
  });
}

/**
 * If the member must revoke partitions, starts the timer that limits the revocation to its rebalance timeout.
 * Otherwise, or if the member uses the classic protocol, cancels that timer.
 */
export function updateRevocationTimeout(shard: ShardState, groupId: string, member: ConsumerMember): void {
  const { memberId, state, metadata } = member;
  if (state !== 'unrevoked' || isClassicMember(member))
    shard.timers.cancel(groupId, revocationTimerName(memberId));
  else consumerTimers.scheduleRevocationTimeout(shard, groupId, member, metadata.rebalanceTimeoutMs);
}

/**
 * Returns a change that removes members and bumps the group epoch. Later heartbeats reassign their
 * partitions.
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
