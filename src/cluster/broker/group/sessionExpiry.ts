/** Removes a classic group member whose session has expired, and rebalances the group. */
import type { ClientHold } from '../hold/clientHold.ts';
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

/**
 * Expires the previous member of a connection that joins without a member ID after a sleep or a hold. Such a
 * client, for example librdkafka, has timed out its own session, and would otherwise wait for that session.
 */
export function expireAbandonedSession(
  shard: ShardState,
  hold: ClientHold,
  groupId: string,
  connection: object,
): void {
  const group = shard.groups.get(groupId);
  const client = hold.presence.findMember(connection, groupId);
  const member = group?.members.get(client?.memberId ?? '');
  if (group === undefined || client === undefined || member?.identity.groupInstanceId !== null) return;
  const { sessionTimeoutMs } = member.terms;
  if (
    hold.wasInterrupted(groupId, member.id, sessionTimeoutMs) &&
    hold.presence.wasSilent(client, sessionTimeoutMs)
  )
    expireSession(shard, group, member.id);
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
