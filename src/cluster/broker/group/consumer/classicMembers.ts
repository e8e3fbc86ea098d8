/**
 * Handles the members of a consumer group (KIP-848) that still use the classic protocol. The coordinator
 * computes the assignment and delivers it through JoinGroup and SyncGroup. Unlike in a classic group, members
 * do not wait for each other during a rebalance.
 */
import { errorCodes } from '../../../../formats/protocol/errors.ts';
import { ApiError } from '../../controller/apiError.ts';
import type { JoinParameters } from '../classicMember.ts';
import {
  joinGroupError,
  leaveGroupError,
  noMemberId,
  syncGroupError,
  toCoordinatorError,
} from '../errorResponses.ts';
import { cancelMemberTimers } from '../memberTimers.ts';
import type {
  HeartbeatRequest,
  JoinGroupRequest,
  JoinGroupResponse,
  LeaveGroupRequest,
  LeaveGroupResponse,
  Respond,
  SyncGroupRequest,
  SyncGroupResponse,
} from '../messageTypes.ts';
import type { RequestContext, ShardState } from '../shardState.ts';
import type { ConsumerGroup } from './consumerGroup.ts';
import { ConsumerGroupChange, commitConsumerGroupChange } from './consumerGroupChange.ts';
import { readSubscription, toPartitionKeys, writeAssignment } from './consumerProtocol.ts';
import { type ConsumerMember, isClassicMember } from './member.ts';
import { getOrCreateConsumerMember } from './membership.ts';
import {
  consumerTimers,
  removeConsumerMembers,
  scheduleRejoinTimeout,
  scheduleSessionTimeout,
} from './timeouts.ts';
import { updateConsumerMember } from './updateMember.ts';
import { toConsumerMemberMetadata } from './upgrade.ts';

const protocolType = 'consumer';
/** From this JoinGroup version, a dynamic member first receives an ID and then joins with it (KIP-394). */
const memberIdRequiredVersion = 4;

/** Handles JoinGroup. In the response, the generation ID is the member epoch, and the leader ID is empty. */
export function joinConsumerGroup(
  shard: ShardState,
  group: ConsumerGroup,
  { request, context, terms }: { request: JoinGroupRequest; context: RequestContext; terms: JoinParameters },
  respond: Respond<JoinGroupResponse>,
): void {
  const { groupId, groupInstanceId } = request;
  const identity = { groupInstanceId, clientId: context.clientId, clientHost: context.clientHost };
  const subscription = readSubscription(terms.protocols);
  const metadata = toConsumerMemberMetadata({ identity, terms });
  if (request.protocolType !== protocolType || metadata === undefined || subscription === undefined) {
    respond(joinGroupError(errorCodes.INCONSISTENT_GROUP_PROTOCOL, request.memberId));
    return;
  }
  const isNew = request.memberId === noMemberId;
  const memberId = isNew ? shard.newMemberId(groupInstanceId ?? context.clientId) : request.memberId;
  if (isNew && groupInstanceId === null && context.apiVersion >= memberIdRequiredVersion) {
    respond(joinGroupError(errorCodes.MEMBER_ID_REQUIRED, memberId));
    return;
  }
  if (group.members.size >= shard.configs.consumerMaxSize && !group.members.has(memberId)) {
    respond(joinGroupError(errorCodes.GROUP_MAX_SIZE_REACHED, noMemberId));
    return;
  }
  const change = new ConsumerGroupChange(group);
  try {
    const requester = {
      memberId,
      instanceId: groupInstanceId,
      memberEpoch: 0,
      topicPartitions: null,
      isClassic: true,
    };
    const oldMember = getOrCreateConsumerMember(change, requester);
    const owned = toPartitionKeys(subscription.ownedPartitions, shard.topics);
    const member = updateConsumerMember(shard, change, oldMember, { metadata, owned });
    commitConsumerGroupChange(shard, change, (error) => {
      const code = toCoordinatorError(error);
      respond(code === errorCodes.NONE ? joinResponse(member, terms) : joinGroupError(code, memberId));
    });
    if (shard.consumerGroups.get(groupId)?.members.has(memberId) !== true) return;
    cancelMemberTimers(shard, groupId, memberId);
    scheduleSessionTimeout(shard, groupId, member);
  } catch (error) {
    respond(joinGroupError(ApiError.from(error).code, memberId));
  }
}

/** Handles SyncGroup. The response contains the member's assignment for the requested generation. */
export function syncConsumerGroup(
  shard: ShardState,
  group: ConsumerGroup,
  request: SyncGroupRequest,
  respond: Respond<SyncGroupResponse>,
): void {
  const member = group.members.get(request.memberId);
  const error = memberError(group, request);
  const mustRejoin = member !== undefined && group.epoch > member.epoch && member.state !== 'unrevoked';
  if (error !== errorCodes.NONE || member === undefined || mustRejoin) {
    respond(syncGroupError(error || errorCodes.REBALANCE_IN_PROGRESS));
    return;
  }
  scheduleSessionTimeout(shard, request.groupId, member);
  shard.log.whenSettled((logError) => {
    const code = toCoordinatorError(logError);
    const protocolName = member.metadata.classicMemberMetadata?.supportedProtocols[0]?.name ?? null;
    const assignment = writeAssignment(member.assigned.keys(), shard.topics);
    respond(
      code === errorCodes.NONE
        ? { throttleTimeMs: 0, errorCode: code, protocolType, protocolName, assignment }
        : syncGroupError(code),
    );
  });
}

/**
 * Handles Heartbeat. Returns REBALANCE_IN_PROGRESS if the member must rejoin, either to revoke partitions or
 * to receive partitions that other members have released.
 */
export function classicHeartbeatToConsumerGroup(
  shard: ShardState,
  group: ConsumerGroup,
  request: HeartbeatRequest,
): number {
  const member = group.members.get(request.memberId);
  const error = memberError(group, request);
  if (error !== errorCodes.NONE || member === undefined) return error;
  scheduleSessionTimeout(shard, group.groupId, member);
  const isBehind = member.epoch < group.epoch || member.state === 'unrevoked';
  if (!isBehind && (member.state === 'stable' || hasUnreleasedPartitions(group, member)))
    return errorCodes.NONE;
  scheduleRejoinTimeout(shard, group.groupId, member);
  return errorCodes.REBALANCE_IN_PROGRESS;
}

/**
 * Handles LeaveGroup. An administrator can remove a member of either protocol by its member ID, and a static
 * member also by its instance ID alone.
 */
export function leaveConsumerGroup(
  shard: ShardState,
  group: ConsumerGroup,
  request: LeaveGroupRequest,
  { apiVersion }: RequestContext,
  respond: Respond<LeaveGroupResponse>,
): void {
  const leavingMembers =
    apiVersion >= 3 ? request.members : [{ memberId: request.memberId, groupInstanceId: null }];
  const removedIds = new Set<string>();
  const members = leavingMembers.map(({ memberId, groupInstanceId }) => {
    const member =
      groupInstanceId === null ? group.members.get(memberId) : group.staticMember(groupInstanceId);
    const isFenced = member !== undefined && memberId !== noMemberId && member.memberId !== memberId;
    const canRemove = member !== undefined && !isFenced;
    if (canRemove) removedIds.add(member.memberId);
    const errorCode = isFenced ? errorCodes.FENCED_INSTANCE_ID : errorCodes.UNKNOWN_MEMBER_ID;
    return { memberId, groupInstanceId, errorCode: canRemove ? errorCodes.NONE : errorCode };
  });
  const sendResponse = (error: number): void => {
    const topLevelError = error || (members[0]?.errorCode ?? errorCodes.NONE);
    if (apiVersion < 3 || error !== errorCodes.NONE) respond(leaveGroupError(topLevelError));
    else respond({ throttleTimeMs: 0, errorCode: errorCodes.NONE, members });
  };
  if (removedIds.size === 0) {
    sendResponse(errorCodes.NONE);
    return;
  }
  commitConsumerGroupChange(shard, removeConsumerMembers(group, removedIds), (error) =>
    sendResponse(toCoordinatorError(error)),
  );
  for (const memberId of removedIds) consumerTimers.onMemberLeft(shard, group.groupId, memberId);
}

function joinResponse({ memberId, epoch }: ConsumerMember, { protocols }: JoinParameters): JoinGroupResponse {
  return {
    throttleTimeMs: 0,
    errorCode: errorCodes.NONE,
    generationId: epoch,
    protocolType,
    protocolName: protocols[0]?.name ?? '',
    leader: '',
    skipAssignment: false,
    memberId,
    members: [],
  };
}

function memberError(
  group: ConsumerGroup,
  {
    memberId,
    groupInstanceId,
    generationId,
  }: Pick<HeartbeatRequest, 'memberId' | 'groupInstanceId' | 'generationId'>,
): number {
  const member = groupInstanceId === null ? group.members.get(memberId) : group.staticMember(groupInstanceId);
  if (member === undefined) return errorCodes.UNKNOWN_MEMBER_ID;
  if (member.memberId !== memberId) return errorCodes.FENCED_INSTANCE_ID;
  if (!isClassicMember(member)) return errorCodes.UNKNOWN_MEMBER_ID;
  return member.epoch === generationId ? errorCodes.NONE : errorCodes.ILLEGAL_GENERATION;
}

/** Returns true if another member still owns a partition of this member's target assignment. */
function hasUnreleasedPartitions(group: ConsumerGroup, member: ConsumerMember): boolean {
  const missing = [...group.target(member.memberId)].filter((partition) => !member.assigned.has(partition));
  return missing.some((partition) => group.isOwnedByOtherMember(member, partition));
}
