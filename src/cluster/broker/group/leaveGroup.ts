/**
 * Handles LeaveGroup, versions 0 to 5. Members can leave by themselves, or an administrator can remove them
 * by `group.instance.id`. Up to v2, a request contains one member. From v3, it contains a list of members
 * (KIP-345).
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import type { ClassicGroup } from './classicGroup.ts';
import { leaveGroupError, noMemberId } from './errorResponses.ts';
import type { LeaveGroupRequest, LeaveGroupResponse } from './messageTypes.ts';
import { completeJoinPhaseWhenReady, rebalanceOrCompleteJoin } from './rebalance.ts';
import { cancelHeartbeat, removeMember } from './session.ts';
import type { RequestContext, ShardState } from './shardState.ts';

type LeavingMember = Pick<LeaveGroupRequest['members'][number], 'memberId' | 'groupInstanceId' | 'reason'>;

/** Removes the members. The result for each is NONE, UNKNOWN_MEMBER_ID or FENCED_INSTANCE_ID. */
export function leaveGroup(
  shard: ShardState,
  request: LeaveGroupRequest,
  { apiVersion }: RequestContext,
): LeaveGroupResponse {
  if (request.groupId === '') return leaveGroupError(errorCodes.INVALID_GROUP_ID);
  const leaving: readonly LeavingMember[] =
    apiVersion >= 3 ? request.members : [{ memberId: request.memberId, groupInstanceId: null, reason: null }];
  const group = shard.groups.get(request.groupId);
  const members = leaving.map((member) => ({
    memberId: member.memberId,
    groupInstanceId: member.groupInstanceId,
    errorCode: group === undefined ? errorCodes.UNKNOWN_MEMBER_ID : removeLeavingMember(shard, group, member),
  }));
  const removed = leaving.filter((_, index) => members[index]?.errorCode === errorCodes.NONE);
  if (group !== undefined && removed.length > 0) rebalanceAfterLeave(shard, group, removed);
  if (apiVersion < 3) return leaveGroupError(members[0]?.errorCode ?? errorCodes.NONE);
  return { throttleTimeMs: 0, errorCode: errorCodes.NONE, members };
}

function removeLeavingMember(
  shard: ShardState,
  group: ClassicGroup,
  { memberId, groupInstanceId }: LeavingMember,
): number {
  if (memberId !== noMemberId && group.pendingJoin.delete(memberId)) {
    cancelHeartbeat(shard, group, memberId);
    return errorCodes.NONE;
  }
  // An administrator can remove a static member without knowing its member ID.
  const currentId =
    memberId === noMemberId && groupInstanceId !== null ? group.staticMemberId(groupInstanceId) : memberId;
  const error = group.memberError(currentId ?? noMemberId, groupInstanceId);
  const member = group.members.get(currentId ?? noMemberId);
  if (error === errorCodes.NONE && member !== undefined) removeMember(shard, group, member);
  return error;
}

function rebalanceAfterLeave(
  shard: ShardState,
  group: ClassicGroup,
  removed: readonly LeavingMember[],
): void {
  switch (group.state) {
    case 'Stable':
    case 'CompletingRebalance':
      rebalanceOrCompleteJoin(shard, group, {
        type: 'memberLeft',
        memberIds: removed.map(
          ({ memberId, groupInstanceId }) => (memberId === noMemberId ? groupInstanceId : memberId) ?? '',
        ),
        clientReason: removed.find(({ reason }) => reason !== null)?.reason ?? null,
      });
      break;
    case 'PreparingRebalance':
      completeJoinPhaseWhenReady(shard, group);
      break;
    case 'Empty':
      break;
  }
}
