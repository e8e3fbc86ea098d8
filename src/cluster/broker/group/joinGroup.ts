/**
 * Handles JoinGroup, versions 0 to 9. This file handles new members, and `rejoinGroup.ts` handles existing
 * ones. The response is sent when the join phase ends.
 *
 * - v0 has no rebalance timeout and uses the session timeout instead.
 * - From v4, a dynamic member first receives an ID with MEMBER_ID_REQUIRED and then joins with it (KIP-394).
 * - v5 adds static members (KIP-345).
 * - v9 lets the leader skip the assignment (KIP-814).
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { removeEmptyModernGroup } from './anyGroup.ts';
import { type ClassicGroup, newClassicGroup } from './classicGroup.ts';
import { ClassicMember, type JoinParameters } from './classicMember.ts';
import { joinConsumerGroup } from './consumer/classicMembers.ts';
import { isWritten } from './coordinatorLog.ts';
import { joinGroupError, noMemberId, toCoordinatorError } from './errorResponses.ts';
import { newMemberJoinTimeoutMs } from './groupConfigs.ts';
import type { JoinGroupRequest, JoinGroupResponse, Respond } from './messageTypes.ts';
import { rebalanceOrCompleteJoin } from './rebalance.ts';
import { emptyGroupRecord } from './records.ts';
import { rejoinGroup } from './rejoinGroup.ts';
import { addPendingMember, rescheduleHeartbeat } from './session.ts';
import { isCurrentGroup, type RequestContext, type ShardState } from './shardState.ts';
import { replaceStaticMember } from './staticMember.ts';

/**
 * The maximum number of member IDs per group that were issued with MEMBER_ID_REQUIRED but not used yet. It
 * limits the memory used for clients that never send their second JoinGroup. Kafka has no such limit.
 */
const maxPendingMembers = 10_000;

/** A JoinGroup request with its context and response callback. */
export interface JoinContext {
  readonly request: JoinGroupRequest;
  readonly context: RequestContext;
  readonly terms: JoinParameters;
  readonly respond: Respond<JoinGroupResponse>;
}

/**
 * Responds with the generation when the join phase ends. Fails immediately with INVALID_GROUP_ID,
 * INVALID_SESSION_TIMEOUT, UNKNOWN_MEMBER_ID, MEMBER_ID_REQUIRED, FENCED_INSTANCE_ID,
 * INCONSISTENT_GROUP_PROTOCOL or GROUP_MAX_SIZE_REACHED.
 */
export function joinGroup(
  shard: ShardState,
  request: JoinGroupRequest,
  context: RequestContext,
  respond: Respond<JoinGroupResponse>,
): void {
  const { groupId, memberId } = request;
  const validationError = validateRequest(shard, request);
  if (validationError !== errorCodes.NONE) {
    respond(joinGroupError(validationError, memberId));
    return;
  }
  if (shard.shareGroups.has(groupId)) {
    respond(joinGroupError(errorCodes.INCONSISTENT_GROUP_PROTOCOL, noMemberId));
    return;
  }
  const consumerGroup = shard.consumerGroups.get(groupId);
  if (consumerGroup !== undefined && consumerGroup.members.size > 0) {
    joinConsumerGroup(
      shard,
      consumerGroup,
      { request, context, terms: toJoinParameters(request, context) },
      respond,
    );
    return;
  }
  if ((shard.streamsGroups.get(groupId)?.members.size ?? 0) > 0) {
    respond(joinGroupError(errorCodes.INCONSISTENT_GROUP_PROTOCOL, noMemberId));
    return;
  }
  const existing = shard.groups.get(groupId);
  if (existing === undefined && memberId !== noMemberId) {
    respond(joinGroupError(errorCodes.UNKNOWN_MEMBER_ID, memberId));
    return;
  }
  if (!removeEmptyModernGroup(shard, groupId)) {
    respond(joinGroupError(errorCodes.COORDINATOR_NOT_AVAILABLE, memberId));
    return;
  }
  const group = existing ?? newClassicGroup(groupId, shard.timers.now);
  shard.groups.set(groupId, group);
  admitMember(shard, group, { request, context, terms: toJoinParameters(request, context), respond });
  if (existing === undefined) storeNewGroup(shard, group);
}

function admitMember(shard: ShardState, group: ClassicGroup, join: JoinContext): void {
  const { request, respond } = join;
  const { memberId, groupInstanceId } = request;
  if (!hasRoomFor(shard, group, memberId)) {
    group.remove(memberId);
    respond(joinGroupError(errorCodes.GROUP_MAX_SIZE_REACHED, noMemberId));
  } else if (!group.supportsProtocols(request.protocolType, join.terms.protocols)) {
    respond(joinGroupError(errorCodes.INCONSISTENT_GROUP_PROTOCOL, memberId));
  } else if (memberId === noMemberId) {
    joinWithoutId(shard, group, join);
  } else if (group.pendingJoin.has(memberId)) {
    // Only dynamic members receive a member ID before they join. If a request has such a member ID and also a
    // `group.instance.id`, it is treated as a client bug, as in Kafka.
    if (groupInstanceId === null) addMember(shard, group, memberId, join);
    else respond(joinGroupError(errorCodes.UNKNOWN_SERVER_ERROR, memberId));
  } else {
    rejoinGroup(shard, group, join);
  }
}

function validateRequest(shard: ShardState, { groupId, sessionTimeoutMs }: JoinGroupRequest): number {
  const { minSessionTimeoutMs, maxSessionTimeoutMs } = shard.configs;
  if (groupId === '') return errorCodes.INVALID_GROUP_ID;
  if (sessionTimeoutMs < minSessionTimeoutMs || sessionTimeoutMs > maxSessionTimeoutMs) {
    return errorCodes.INVALID_SESSION_TIMEOUT;
  }
  return errorCodes.NONE;
}

/**
 * Extracts the join parameters. The subscription bytes are copied, because they point into a network buffer
 * and the member needs them after the request has ended.
 */
function toJoinParameters(request: JoinGroupRequest, { apiVersion }: RequestContext): JoinParameters {
  const { sessionTimeoutMs, rebalanceTimeoutMs } = request;
  return {
    sessionTimeoutMs,
    rebalanceTimeoutMs: apiVersion === 0 ? sessionTimeoutMs : rebalanceTimeoutMs,
    protocols: request.protocols.map(({ name, metadata }) => ({ name, metadata: Buffer.from(metadata) })),
  };
}

/**
 * Writes a new group as an empty group, so that the next coordinator can load it. Removes the group if the
 * write fails.
 */
function storeNewGroup(shard: ShardState, group: ClassicGroup): void {
  shard.log.append([emptyGroupRecord(group)], (error) => {
    if (isWritten(error) || !isCurrentGroup(shard, group) || group.generation > 0) return;
    for (const member of group.members.values()) {
      member.completeJoin(joinGroupError(toCoordinatorError(error), member.id));
    }
    shard.timers.cancelGroup(group.groupId);
    shard.groups.delete(group.groupId);
  });
}

/**
 * Returns true if `group.max.size` allows the member to join. During the join phase, only members that have
 * already rejoined count toward the limit. So if the limit was lowered, the members that rejoin last are
 * removed.
 */
function hasRoomFor(shard: ShardState, group: ClassicGroup, memberId: string): boolean {
  const { maxSize } = shard.configs;
  switch (group.state) {
    case 'Empty':
      return true;
    case 'PreparingRebalance':
      return group.members.get(memberId)?.isAwaitingJoin === true || group.joinedCount < maxSize;
    case 'CompletingRebalance':
    case 'Stable':
      return group.members.has(memberId) || group.members.size < maxSize;
  }
}

function joinWithoutId(shard: ShardState, group: ClassicGroup, join: JoinContext): void {
  const { request, context, respond } = join;
  const memberId = shard.newMemberId(request.groupInstanceId ?? context.clientId);
  if (request.groupInstanceId !== null) {
    if (group.staticMemberId(request.groupInstanceId) === undefined) addMember(shard, group, memberId, join);
    else replaceStaticMember(shard, group, request.groupInstanceId, memberId, join);
  } else if (context.apiVersion >= 4) {
    if (group.pendingJoin.size >= maxPendingMembers) {
      respond(joinGroupError(errorCodes.GROUP_MAX_SIZE_REACHED, noMemberId));
      return;
    }
    addPendingMember(shard, group, memberId, request.sessionTimeoutMs);
    respond(joinGroupError(errorCodes.MEMBER_ID_REQUIRED, memberId));
  } else {
    addMember(shard, group, memberId, join);
  }
}

function addMember(shard: ShardState, group: ClassicGroup, memberId: string, join: JoinContext): void {
  const { request, context, terms, respond } = join;
  const { groupInstanceId, protocolType, reason } = request;
  const { clientId, clientHost } = context;
  const member = new ClassicMember({ memberId, groupInstanceId, clientId, clientHost, protocolType }, terms);
  member.isNew = true;
  if (group.isInitialRebalance) group.newMemberAdded = true;
  group.add(member);
  member.awaitJoin(respond);
  rescheduleHeartbeat(shard, group, member, newMemberJoinTimeoutMs);
  rebalanceOrCompleteJoin(shard, group, {
    type: 'memberJoined',
    memberId,
    groupInstanceId,
    clientReason: reason,
  });
}
