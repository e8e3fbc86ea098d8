/** Finds and removes a member of any type of group, for fast rejoin (see `fastRejoin.ts`). */
import { type AnyGroup, findGroup } from './anyGroup.ts';
import type { ClassicGroup } from './classicGroup.ts';
import { consumerTimers } from './consumer/timeouts.ts';
import { remainingSessionMs } from './memberTimers.ts';
import { cancelHeartbeat, remainingHeartbeatMs } from './session.ts';
import { removeAndRebalance } from './sessionExpiry.ts';
import type { ShardState } from './shardState.ts';
import { shareTimers } from './share/timeouts.ts';
import { streamsTimers } from './streams/timeouts.ts';

const timersByKind = { consumer: consumerTimers, share: shareTimers, streams: streamsTimers };

/** Includes the IDs that were issued with MEMBER_ID_REQUIRED, because a rebalance also waits for those. */
export function hasMember(shard: ShardState, groupId: string, memberId: string): boolean {
  const group = findGroup(shard, groupId);
  if (group === undefined) return false;
  return group.members.has(memberId) || (group.kind === 'classic' && group.pendingJoin.has(memberId));
}

export function listMemberIds(shard: ShardState, groupId: string): readonly string[] {
  return [...(findGroup(shard, groupId)?.members.keys() ?? [])];
}

/** Returns the client ID of each member, by member ID. */
export function getMemberClientIds(group: AnyGroup): ReadonlyMap<string, string> {
  if (group.kind === 'classic')
    return new Map([...group.members].map(([memberId, { identity }]) => [memberId, identity.clientId]));
  return new Map([...group.members].map(([memberId, { metadata }]) => [memberId, metadata.clientId]));
}

export function isAwaitingFirstJoin(shard: ShardState, groupId: string, memberId: string): boolean {
  return shard.groups.get(groupId)?.members.get(memberId)?.isNew === true;
}

/**
 * Removes a member as if its session had expired. A static member stays, because its purpose is to retain its
 * partitions during a restart (KIP-345).
 */
export function removeDisconnectedMember(
  shard: ShardState,
  groupId: string,
  memberId: string,
  clientId: string,
): void {
  const group = findGroup(shard, groupId);
  if (group === undefined || !hasMember(shard, groupId, memberId) || isStatic(shard, groupId, memberId))
    return;
  const savedMs =
    group.kind === 'classic'
      ? getClassicWaitMs(shard, group, memberId)
      : remainingSessionMs(shard, groupId, memberId);
  shard.onEvent({ type: 'fastRejoin', at: shard.timers.now, groupId, clientId, savedMs });
  if (group.kind === 'classic') {
    cancelHeartbeat(shard, group, memberId);
    removeAndRebalance(shard, group, { type: 'disconnected', memberId });
  } else {
    timersByKind[group.kind].fence(shard, groupId, memberId, 'disconnected');
  }
}

function isStatic(
  { groups, consumerGroups, streamsGroups }: ShardState,
  groupId: string,
  memberId: string,
): boolean {
  const modernMember = (consumerGroups.get(groupId) ?? streamsGroups.get(groupId))?.members.get(memberId);
  const classicMember = groups.get(groupId)?.members.get(memberId);
  return (modernMember?.metadata.instanceId ?? classicMember?.identity.groupInstanceId ?? null) !== null;
}

/** Returns how long a rebalance that starts now would wait for the member. */
function getClassicWaitMs(shard: ShardState, group: ClassicGroup, memberId: string): number {
  const member = group.members.get(memberId);
  const remainingMs = remainingHeartbeatMs(shard, group, memberId);
  if (member === undefined) return remainingMs;
  // The session of a member with a pending JoinGroup starts again when the join phase ends.
  return Math.min(
    member.isAwaitingJoin ? member.terms.sessionTimeoutMs : remainingMs,
    group.rebalanceTimeoutMs,
  );
}
