/**
 * Schedules the session timeouts of classic group members and removes members. `sessionExpiry.ts` handles an
 * expired session.
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import type { ClassicGroup } from './classicGroup.ts';
import type { ClassicMember } from './classicMember.ts';
import { joinGroupError, noMemberId, syncGroupError } from './errorResponses.ts';
import type { ShardState } from './shardState.ts';

/** Restarts the member's heartbeat timer. The default timeout is the member's session timeout. */
export function rescheduleHeartbeat(
  shard: ShardState,
  group: ClassicGroup,
  member: ClassicMember,
  timeoutMs: number = member.terms.sessionTimeoutMs,
): void {
  schedule(shard, group, member.id, timeoutMs);
}

/**
 * Registers a member ID that was issued with MEMBER_ID_REQUIRED. It expires unless the member joins within
 * `timeoutMs`.
 */
export function addPendingMember(
  shard: ShardState,
  group: ClassicGroup,
  memberId: string,
  timeoutMs: number,
): void {
  group.pendingJoin.add(memberId);
  schedule(shard, group, memberId, timeoutMs);
}

export function remainingHeartbeatMs(shard: ShardState, group: ClassicGroup, memberId: string): number {
  return shard.timers.remainingMs(group.groupId, heartbeatTimerName(memberId));
}

export function cancelHeartbeat(shard: ShardState, group: ClassicGroup, memberId: string): void {
  shard.timers.cancel(group.groupId, heartbeatTimerName(memberId));
}

/**
 * Removes a member. Its pending requests fail with UNKNOWN_MEMBER_ID, so a client that is still running joins
 * again as a new member. The caller must then start or continue the rebalance.
 */
export function removeMember(shard: ShardState, group: ClassicGroup, member: ClassicMember): void {
  cancelHeartbeat(shard, group, member.id);
  group.remove(member.id);
  member.completeJoin(joinGroupError(errorCodes.UNKNOWN_MEMBER_ID, noMemberId));
  member.completeSync(syncGroupError(errorCodes.UNKNOWN_MEMBER_ID));
}

function schedule(shard: ShardState, group: ClassicGroup, memberId: string, timeoutMs: number): void {
  shard.timers.scheduleTimeout(group.groupId, heartbeatTimerName(memberId), timeoutMs, {
    deadline: 'session',
    listLateMembers: () => (group.members.get(memberId)?.hasSatisfiedHeartbeat === false ? [memberId] : []),
    expire: () => shard.onSessionTimeout(group, memberId),
  });
}

function heartbeatTimerName(memberId: string): string {
  return `heartbeat ${memberId}`;
}
