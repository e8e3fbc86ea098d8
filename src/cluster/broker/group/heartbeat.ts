/**
 * Handles Heartbeat, versions 0 to 4, which keeps a member's session alive and notifies the member of a
 * rebalance.
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { classicHeartbeatToConsumerGroup } from './consumer/classicMembers.ts';
import type { HeartbeatRequest } from './messageTypes.ts';
import { rescheduleHeartbeat } from './session.ts';
import type { ShardState } from './shardState.ts';

/**
 * Handles a heartbeat. REBALANCE_IN_PROGRESS makes the member rejoin, but its session is still renewed.
 * @returns NONE, INVALID_GROUP_ID, UNKNOWN_MEMBER_ID, FENCED_INSTANCE_ID, ILLEGAL_GENERATION or
 * REBALANCE_IN_PROGRESS
 */
export function heartbeat(shard: ShardState, request: HeartbeatRequest): number {
  const { groupId, memberId, groupInstanceId, generationId } = request;
  if (groupId === '') return errorCodes.INVALID_GROUP_ID;
  const consumerGroup = shard.consumerGroups.get(groupId);
  if (consumerGroup !== undefined) return classicHeartbeatToConsumerGroup(shard, consumerGroup, request);
  const group = shard.groups.get(groupId);
  const error = group?.memberError(memberId, groupInstanceId) ?? errorCodes.UNKNOWN_MEMBER_ID;
  const member = group?.members.get(memberId);
  if (error !== errorCodes.NONE || group === undefined || member === undefined) return error;
  if (generationId !== group.generation) return errorCodes.ILLEGAL_GENERATION;
  rescheduleHeartbeat(shard, group, member);
  return group.state === 'PreparingRebalance' ? errorCodes.REBALANCE_IN_PROGRESS : errorCodes.NONE;
}
