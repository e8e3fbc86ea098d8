/**
 * Handles SyncGroup, versions 0 to 5. The leader sends the assignment and every member receives its part. All
 * requests wait until the assignment is committed to the log.
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import type { ClassicGroup } from './classicGroup.ts';
import { type ClassicMember, noAssignment } from './classicMember.ts';
import { syncConsumerGroup } from './consumer/classicMembers.ts';
import { syncGroupError, toCoordinatorError } from './errorResponses.ts';
import type { Respond, SyncGroupRequest, SyncGroupResponse } from './messageTypes.ts';
import { markSynced, rebalanceOrCompleteJoin, resetAssignments } from './rebalance.ts';
import { groupMetadataRecord } from './records.ts';
import { rescheduleHeartbeat } from './session.ts';
import { isCurrentGroup, type RequestContext, type ShardState } from './shardState.ts';

/**
 * Responds with the member's assignment, or with INVALID_GROUP_ID, UNKNOWN_MEMBER_ID, FENCED_INSTANCE_ID,
 * ILLEGAL_GENERATION, INCONSISTENT_GROUP_PROTOCOL or REBALANCE_IN_PROGRESS.
 */
export function syncGroup(
  shard: ShardState,
  request: SyncGroupRequest,
  context: RequestContext,
  respond: Respond<SyncGroupResponse>,
): void {
  const consumerGroup = shard.consumerGroups.get(request.groupId);
  if (consumerGroup !== undefined) {
    syncConsumerGroup(shard, consumerGroup, request, respond);
    return;
  }
  const group = shard.groups.get(request.groupId);
  const member = group?.members.get(request.memberId);
  const error = validateSync(group, request, context);
  if (error !== errorCodes.NONE || group === undefined || member === undefined) {
    respond(syncGroupError(error));
    return;
  }
  markSynced(shard, group, member);
  if (group.state === 'Stable') {
    respond(assignmentResponse(group, member));
    return;
  }
  member.awaitSync(respond);
  if (group.leaderId === member.id) storeAssignment(shard, group, request);
}

function validateSync(
  group: ClassicGroup | undefined,
  request: SyncGroupRequest,
  { apiVersion }: RequestContext,
): number {
  const { groupId, memberId, groupInstanceId, generationId, protocolType, protocolName } = request;
  // From v5, the protocol type and name are required (KIP-559).
  if (apiVersion >= 5 && (protocolType === null || protocolName === null)) {
    return errorCodes.INCONSISTENT_GROUP_PROTOCOL;
  }
  if (groupId === '') return errorCodes.INVALID_GROUP_ID;
  if (group === undefined) return errorCodes.UNKNOWN_MEMBER_ID;
  const memberError = group.memberError(memberId, groupInstanceId);
  if (memberError !== errorCodes.NONE) return memberError;
  if (generationId !== group.generation) return errorCodes.ILLEGAL_GENERATION;
  if (isMismatch(protocolType, group.protocolType) || isMismatch(protocolName, group.protocolName)) {
    return errorCodes.INCONSISTENT_GROUP_PROTOCOL;
  }
  return group.state === 'PreparingRebalance' ? errorCodes.REBALANCE_IN_PROGRESS : errorCodes.NONE;
}

function isMismatch(requested: string | null, actual: string | null): boolean {
  return requested !== null && actual !== null && requested !== actual;
}

/** Writes the assignment that the leader sent. A member that is missing from it gets an empty assignment. */
function storeAssignment(shard: ShardState, group: ClassicGroup, request: SyncGroupRequest): void {
  const leaderAssignments = new Map(
    request.assignments.map(({ memberId, assignment }) => [memberId, assignment]),
  );
  const assignments = new Map(
    [...group.members.keys()].map((memberId) => [
      memberId,
      Buffer.from(leaderAssignments.get(memberId) ?? noAssignment),
    ]),
  );
  const { generation } = group;
  shard.log.append([groupMetadataRecord(group, assignments)], (error) => {
    // Members may have joined or left during the write. In that case, the next rebalance has already started.
    if (!isCurrentGroup(shard, group) || group.state !== 'CompletingRebalance') return;
    if (group.generation !== generation) return;
    if (error !== 0) {
      const code = toCoordinatorError(error);
      resetAssignments(shard, group, code);
      rebalanceOrCompleteJoin(shard, group, { type: 'assignmentNotStored', error: code });
      return;
    }
    propagateAssignments(shard, group, assignments);
  });
}

function propagateAssignments(
  shard: ShardState,
  group: ClassicGroup,
  assignments: ReadonlyMap<string, Buffer>,
): void {
  const at = shard.timers.now;
  group.transitionTo('Stable', at);
  for (const member of [...group.members.values()]) {
    member.assignment = assignments.get(member.id) ?? noAssignment;
    if (member.completeSync(assignmentResponse(group, member))) rescheduleHeartbeat(shard, group, member);
  }
  shard.onEvent({ type: 'stable', at, groupId: group.groupId, generation: group.generation });
}

function assignmentResponse(group: ClassicGroup, member: ClassicMember): SyncGroupResponse {
  return {
    throttleTimeMs: 0,
    errorCode: errorCodes.NONE,
    protocolType: group.protocolType,
    protocolName: group.protocolName,
    assignment: member.assignment,
  };
}
