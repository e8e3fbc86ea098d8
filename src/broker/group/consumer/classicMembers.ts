/**
 * Members that speak the classic protocol in a group of the new one: the coordinator assigns, and they hear
 * of it through JoinGroup and SyncGroup. Nobody waits for the others.
 */
import { errorCodes } from '../../../protocol/errors.ts';
import { Refusal } from '../../controller/refusal.ts';
import {
  coordinatorError,
  joinGroupError,
  leaveGroupError,
  noMemberId,
  syncGroupError,
} from '../errorResponses.ts';
import type { MemberTerms } from '../member.ts';
import { forgetTimers } from '../memberTimers.ts';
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
import { partitionsNamed, readSubscription, writeAssignment } from './clientProtocol.ts';
import type { ConsumerGroup } from './group.ts';
import { carryOut, GroupChange } from './groupChange.ts';
import { type ConsumerMember, isClassic } from './member.ts';
import { takeStep } from './memberStep.ts';
import { memberOf } from './subscribe.ts';
import { consumerTimers, expectMember, expectRejoin, withoutMembers } from './timeouts.ts';
import { classicMetadata } from './upgrade.ts';

const protocolType = 'consumer';
/** From this version on a dynamic member is first given an id, and joins with it (KIP-394). */
const firstWithIdFirst = 4;

/** Answers with the member's epoch as its generation; no member is the leader. */
export function joinAsClassic(
  shard: ShardState,
  group: ConsumerGroup,
  { request, context, terms }: { request: JoinGroupRequest; context: RequestContext; terms: MemberTerms },
  respond: Respond<JoinGroupResponse>,
): void {
  const { groupId, groupInstanceId } = request;
  const identity = { groupInstanceId, clientId: context.clientId, clientHost: context.clientHost };
  const subscription = readSubscription(terms.protocols);
  const metadata = classicMetadata({ identity, terms });
  if (request.protocolType !== protocolType || metadata === undefined || subscription === undefined) {
    respond(joinGroupError(errorCodes.INCONSISTENT_GROUP_PROTOCOL, request.memberId));
    return;
  }
  const isNew = request.memberId === noMemberId;
  const memberId = isNew ? shard.newMemberId(groupInstanceId ?? context.clientId) : request.memberId;
  if (isNew && groupInstanceId === null && context.apiVersion >= firstWithIdFirst) {
    respond(joinGroupError(errorCodes.MEMBER_ID_REQUIRED, memberId));
    return;
  }
  if (group.members.size >= shard.configs.consumerMaxSize && !group.members.has(memberId)) {
    respond(joinGroupError(errorCodes.GROUP_MAX_SIZE_REACHED, noMemberId));
    return;
  }
  const change = new GroupChange(group);
  try {
    const joining = {
      memberId,
      instanceId: groupInstanceId,
      memberEpoch: 0,
      topicPartitions: null,
      isClassic: true,
    };
    const before = memberOf(change, joining);
    const owned = partitionsNamed(subscription.ownedPartitions, shard.topics);
    const member = takeStep(shard, change, before, { metadata, owned, context });
    carryOut(shard, change, (error) => {
      const code = coordinatorError(error);
      respond(code === errorCodes.NONE ? joined(member, terms) : joinGroupError(code, memberId));
    });
    if (shard.consumerGroups.get(groupId)?.members.has(memberId) !== true) return;
    forgetTimers(shard, groupId, memberId);
    expectMember(shard, groupId, member);
  } catch (error) {
    respond(joinGroupError(Refusal.from(error).code, memberId));
  }
}

/** Answers with what the member has in the generation that it names. */
export function syncAsClassic(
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
  expectMember(shard, request.groupId, member);
  shard.log.whenSettled((logError) => {
    const code = coordinatorError(logError);
    const protocolName = member.metadata.classicMemberMetadata?.supportedProtocols[0]?.name ?? null;
    const assignment = writeAssignment(member.held.keys(), shard.topics);
    respond(
      code === errorCodes.NONE
        ? { throttleTimeMs: 0, errorCode: code, protocolType, protocolName, assignment }
        : syncGroupError(code),
    );
  });
}

/**
 * REBALANCE_IN_PROGRESS when there is something to hear by joining again: what to give up, or what has become
 * free.
 */
export function heartbeatAsClassic(
  shard: ShardState,
  group: ConsumerGroup,
  request: HeartbeatRequest,
): number {
  const member = group.members.get(request.memberId);
  const error = memberError(group, request);
  if (error !== errorCodes.NONE || member === undefined) return error;
  expectMember(shard, group.groupId, member);
  const isBehind = member.epoch < group.epoch || member.state === 'unrevoked';
  if (!isBehind && (member.state === 'stable' || isWaiting(group, member))) return errorCodes.NONE;
  expectRejoin(shard, group.groupId, member);
  return errorCodes.REBALANCE_IN_PROGRESS;
}

/**
 * Members of the classic protocol leave like this. An administrator removes a static member of either by its
 * instance id alone.
 */
export function leaveAsClassic(
  shard: ShardState,
  group: ConsumerGroup,
  request: LeaveGroupRequest,
  { apiVersion }: RequestContext,
  respond: Respond<LeaveGroupResponse>,
): void {
  const leaving = apiVersion >= 3 ? request.members : [{ memberId: request.memberId, groupInstanceId: null }];
  const gone = new Set<string>();
  const members = leaving.map(({ memberId, groupInstanceId }) => {
    const known =
      groupInstanceId === null ? group.members.get(memberId) : group.staticMember(groupInstanceId);
    const isOther = known !== undefined && memberId !== noMemberId && known.memberId !== memberId;
    const isKnown = known !== undefined && (isClassic(known) || memberId === noMemberId) && !isOther;
    if (isKnown) gone.add(known.memberId);
    const refusal = isOther ? errorCodes.FENCED_INSTANCE_ID : errorCodes.UNKNOWN_MEMBER_ID;
    return { memberId, groupInstanceId, errorCode: isKnown ? errorCodes.NONE : refusal };
  });
  const answer = (error: number): void => {
    const first = error || (members[0]?.errorCode ?? errorCodes.NONE);
    if (apiVersion < 3 || error !== errorCodes.NONE) respond(leaveGroupError(first));
    else respond({ throttleTimeMs: 0, errorCode: errorCodes.NONE, members });
  };
  if (gone.size === 0) {
    answer(errorCodes.NONE);
    return;
  }
  carryOut(shard, withoutMembers(group, gone), (error) => answer(coordinatorError(error)));
  for (const memberId of gone) consumerTimers.left(shard, group.groupId, memberId);
}

function joined({ memberId, epoch }: ConsumerMember, { protocols }: MemberTerms): JoinGroupResponse {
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
  const known = groupInstanceId === null ? group.members.get(memberId) : group.staticMember(groupInstanceId);
  if (known === undefined) return errorCodes.UNKNOWN_MEMBER_ID;
  if (known.memberId !== memberId) return errorCodes.FENCED_INSTANCE_ID;
  if (!isClassic(known)) return errorCodes.UNKNOWN_MEMBER_ID;
  return known.epoch === generationId ? errorCodes.NONE : errorCodes.ILLEGAL_GENERATION;
}

/** Whether others still have something that the member shall have. */
function isWaiting(group: ConsumerGroup, member: ConsumerMember): boolean {
  const missing = [...group.target(member.memberId)].filter((partition) => !member.held.has(partition));
  return missing.some((partition) => group.isHeldByOthers(member, partition));
}
