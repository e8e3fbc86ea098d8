/**
 * Handles ShareGroupHeartbeat, version 1 (KIP-932). A member uses it to join, to report its subscription, to
 * receive its assignment, and to leave. Members share partitions, so there is no revocation.
 */
import { errorCodes } from '../../../../formats/protocol/errors.ts';
import type { shareGroupHeartbeatApi } from '../../../../formats/protocol/messages/shareGroupHeartbeat.ts';
import type { Decoded, Encodable } from '../../../../formats/protocol/schema.ts';
import { ApiError, catchApiError } from '../../controller/apiError.ts';
import { groupByTopic, haveSameKeys } from '../consumer/partitions.ts';
import { toCoordinatorError } from '../errorResponses.ts';
import { getNumericGroupConfig } from '../groupConfigs.ts';
import type { Respond } from '../messageTypes.ts';
import { checkHeartbeatIds, checkShareMemberId, throwInvalidRequestIf } from '../requestChecks.ts';
import type { RequestContext, ShardState } from '../shardState.ts';
import { findShareGroup, findShareMember, updateShareMember } from './membership.ts';
import type { ShareMember } from './shareGroup.ts';
import { commitShareGroupChange, ShareGroupChange } from './shareGroupChange.ts';
import { initializeMissingShareStates } from './shareStates.ts';
import { removeShareMember, scheduleShareSessionTimeout, shareTimers } from './timeouts.ts';

export type ShareHeartbeatRequest = Decoded<typeof shareGroupHeartbeatApi.request>;
export type ShareHeartbeatResponse = Encodable<typeof shareGroupHeartbeatApi.response>;

const leaveEpoch = -1;

/** Handles a heartbeat and responds after its changes are committed. */
export function shareHeartbeat(
  shard: ShardState,
  request: ShareHeartbeatRequest,
  context: RequestContext,
  respond: Respond<ShareHeartbeatResponse>,
): void {
  respondOnError(respond, () => {
    if (request.memberEpoch === leaveEpoch) leave(shard, request, respond);
    else joinOrUpdate(shard, request, context, respond);
  });
}

/** Returns an error response if the request is invalid for every group. */
export function validateShareHeartbeat(request: ShareHeartbeatRequest): ShareHeartbeatResponse | undefined {
  const error = catchApiError(() => checkHeartbeat(request));
  return error && shareHeartbeatError(error.code, error.message);
}

export function shareHeartbeatError(
  errorCode: number,
  errorMessage: string | null = null,
): ShareHeartbeatResponse {
  return { errorCode, errorMessage, memberEpoch: 0, heartbeatIntervalMs: 0 };
}

function respondOnError(respond: Respond<ShareHeartbeatResponse>, run: () => void): void {
  const error = catchApiError(run);
  if (error !== undefined) respond(shareHeartbeatError(error.code, error.message));
}

/** @throws INVALID_REQUEST */
function checkHeartbeat(request: ShareHeartbeatRequest): void {
  const { memberEpoch, subscribedTopicNames } = request;
  checkShareMemberId(request.memberId);
  checkHeartbeatIds({ ...request, instanceId: null });
  const hasNoTopics = subscribedTopicNames === null || subscribedTopicNames.length === 0;
  throwInvalidRequestIf(
    memberEpoch === 0 && hasNoTopics,
    'SubscribedTopicNames must be set in first request.',
  );
  throwInvalidRequestIf(memberEpoch < leaveEpoch, 'MemberEpoch is invalid.');
}

function leave(
  shard: ShardState,
  request: ShareHeartbeatRequest,
  respond: Respond<ShareHeartbeatResponse>,
): void {
  const { groupId, memberId, memberEpoch } = request;
  const group = findShareGroup(shard, groupId, false);
  findShareMember(group, request);
  commitShareGroupChange(shard, removeShareMember(group, memberId), (writeErrorCode) =>
    respond({ errorCode: toCoordinatorError(writeErrorCode), memberId, memberEpoch, heartbeatIntervalMs: 0 }),
  );
  shareTimers.onMemberLeft(shard, groupId, memberId);
}

/**
 * Adds or updates the member and responds with its assignment.
 * @param originalMember the state of the member before this heartbeat. It is set only when the same heartbeat
 * is processed a second time, after the share state of new partitions was initialized.
 */
function joinOrUpdate(
  shard: ShardState,
  request: ShareHeartbeatRequest,
  context: RequestContext,
  respond: Respond<ShareHeartbeatResponse>,
  originalMember?: ShareMember,
): void {
  const { groupId, memberId, memberEpoch, rackId, subscribedTopicNames } = request;
  const group = findShareGroup(shard, groupId, memberEpoch === 0);
  const { shareMaxSize } = shard.configs;
  if (group.members.size >= shareMaxSize && !group.members.has(memberId)) {
    const message = `The share group has reached its maximum capacity of ${shareMaxSize} members.`;
    throw new ApiError(errorCodes.GROUP_MAX_SIZE_REACHED, message);
  }
  const oldMember = findShareMember(group, request);
  const change = new ShareGroupChange(group);
  const member = updateShareMember(shard, change, oldMember, {
    rackId: rackId ?? oldMember.metadata.rackId,
    clientId: context.clientId,
    clientHost: context.clientHost,
    subscribedTopicNames: subscribedTopicNames?.toSorted() ?? oldMember.metadata.subscribedTopicNames,
  });
  const memberKnownToClient = originalMember ?? oldMember;
  commitShareGroupChange(shard, change, (writeErrorCode) => {
    const code = toCoordinatorError(writeErrorCode);
    // A partition can be assigned only after its share state is initialized. When that is done, this
    // heartbeat is processed a second time, so that the member gets the partition without waiting for its
    // next heartbeat.
    const resume = (): void =>
      respondOnError(respond, () => {
        const groupExists = shard.shareGroups.has(groupId);
        if (groupExists)
          joinOrUpdate(
            shard,
            { ...request, memberEpoch: member.epoch },
            context,
            respond,
            memberKnownToClient,
          );
        else respond(shareHeartbeatError(errorCodes.NOT_COORDINATOR));
      });
    if (code !== errorCodes.NONE) respond(shareHeartbeatError(code));
    else if (originalMember !== undefined || !initializeMissingShareStates(shard, groupId, resume)) {
      respond(buildResponse(shard, request, memberKnownToClient, member));
    }
  });
  // If the write failed, the member was not added and needs no timer.
  if (shard.shareGroups.get(groupId)?.members.has(memberId))
    scheduleShareSessionTimeout(shard, groupId, memberId);
}

/**
 * Builds the response. It includes the assignment only if the request contains the subscription or the
 * assignment changed.
 */
function buildResponse(
  shard: ShardState,
  { groupId, subscribedTopicNames }: ShareHeartbeatRequest,
  oldMember: ShareMember,
  { memberId, epoch, partitions }: ShareMember,
): ShareHeartbeatResponse {
  const includesAssignment = subscribedTopicNames !== null || !haveSameKeys(oldMember.partitions, partitions);
  return {
    errorCode: errorCodes.NONE,
    memberId,
    memberEpoch: epoch,
    heartbeatIntervalMs: getNumericGroupConfig(shard.configs, groupId, 'share.heartbeat.interval.ms'),
    assignment: includesAssignment ? { topicPartitions: groupByTopic(partitions) } : null,
  };
}
