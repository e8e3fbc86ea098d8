/** Removes a classic group member whose session has expired, and rebalances the group. */
import type { ClassicGroup } from './classicGroup.ts';
import type { MemberLoss } from './groupEvents.ts';
import { completeJoinPhase, rebalanceOrCompleteJoin } from './rebalance.ts';
import { removeMember } from './session.ts';
import { isCurrentGroup, type ShardState } from './shardState.ts';

/**
 * Handles an expired heartbeat timer. A member with a pending request stays, because it is waiting for the
 * coordinator.
 */
export function expireSession(shard: ShardState, group: ClassicGroup, memberId: string): void {
  if (!isCurrentGroup(shard, group)) return;
  const member = group.members.get(memberId);
  if (member?.hasSatisfiedHeartbeat === true) return;
  removeAndRebalance(shard, group, { type: 'sessionTimeout', memberId });
}

/** Removes a member or a pending member ID, and starts or continues the rebalance. */
export function removeAndRebalance(shard: ShardState, group: ClassicGroup, reason: MemberLoss): void {
  const { memberId } = reason;
  const member = group.members.get(memberId);
  if (member !== undefined) removeMember(shard, group, member);
  else if (!group.pendingJoin.delete(memberId)) return;
  if (group.state === 'PreparingRebalance') {
    if (group.hasAllMembersJoined) completeJoinPhase(shard, group);
  } else if (member !== undefined) {
    rebalanceOrCompleteJoin(shard, group, reason);
  }
}
