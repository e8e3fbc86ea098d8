/**
 * Handles ConsumerGroupHeartbeat, versions 0 and 1 (KIP-848). A member uses it to join, to report its
 * subscription and owned partitions, to receive its assignment, and to leave. The coordinator computes the
 * assignment, so members do not wait for each other.
 */
import { errorCodes } from '../../../../formats/protocol/errors.ts';
import type { consumerGroupHeartbeatApi } from '../../../../formats/protocol/messages/consumerGroupHeartbeat.ts';
import type { Decoded, Encodable } from '../../../../formats/protocol/schema.ts';
import { catchApiError } from '../../controller/apiError.ts';
import { toCoordinatorError } from '../errorResponses.ts';
import { getNumericGroupConfig } from '../groupConfigs.ts';
import type { Respond } from '../messageTypes.ts';
import type { RequestContext, ShardState } from '../shardState.ts';
import { commitConsumerGroupChange } from './consumerGroupChange.ts';
import { checkConsumerHeartbeat, isFullRequest } from './heartbeatChecks.ts';
import { handleConsumerLeave } from './leave.ts';
import type { ConsumerMember, ConsumerMemberMetadata } from './member.ts';
import { getOrCreateConsumerGroup, getOrCreateConsumerMember } from './membership.ts';
import { groupByTopic, haveSameKeys, partitionSet } from './partitions.ts';
import { resolvePatterns } from './patterns.ts';
import { scheduleAllTimeouts, scheduleSessionTimeout, updateRevocationTimeout } from './timeouts.ts';
import { updateConsumerMember } from './updateMember.ts';

export type ConsumerHeartbeatRequest = Decoded<typeof consumerGroupHeartbeatApi.request>;
export type ConsumerHeartbeatResponse = Encodable<typeof consumerGroupHeartbeatApi.response>;

/** The result of a heartbeat that joins or updates a member. */
interface HeartbeatResult {
  readonly oldMember: ConsumerMember;
  readonly member: ConsumerMember;
  /** True if the topics of a regular expression changed, so that the next heartbeat starts a rebalance. */
  readonly hasNewMatches: boolean;
}

/** The heartbeat interval of a member that would otherwise wait a whole interval for the matching topics. */
const followUpIntervalMs = 100;

/** Returns an error response if the request is invalid regardless of the group's state. */
export function validateConsumerHeartbeat(
  request: ConsumerHeartbeatRequest,
  apiVersion: number,
  assignors: readonly string[],
): ConsumerHeartbeatResponse | undefined {
  return catchAsResponse(() => checkConsumerHeartbeat(request, apiVersion, assignors));
}

/** Handles a heartbeat and responds after its changes are committed. */
export function consumerHeartbeat(
  shard: ShardState,
  request: ConsumerHeartbeatRequest,
  context: RequestContext,
  respond: Respond<ConsumerHeartbeatResponse>,
): void {
  const errorResponse = catchAsResponse(() => {
    if (request.memberEpoch < 0) handleConsumerLeave(shard, request, respond);
    else joinOrUpdate(shard, request, context, respond);
  });
  if (errorResponse !== undefined) respond(errorResponse);
}

function catchAsResponse(action: () => void): ConsumerHeartbeatResponse | undefined {
  const error = catchApiError(action);
  return error && consumerHeartbeatError(error.code, error.message);
}

export function consumerHeartbeatError(
  errorCode: number,
  errorMessage: string | null = null,
): ConsumerHeartbeatResponse {
  return { errorCode, errorMessage, memberEpoch: 0, heartbeatIntervalMs: 0 };
}

function joinOrUpdate(
  shard: ShardState,
  receivedRequest: ConsumerHeartbeatRequest,
  context: RequestContext,
  respond: Respond<ConsumerHeartbeatResponse>,
): void {
  const memberId =
    receivedRequest.memberId === '' ? shard.newMemberId(context.clientId) : receivedRequest.memberId;
  const request = { ...receivedRequest, memberId };
  const { groupId } = request;
  const change = getOrCreateConsumerGroup(shard, request);
  const oldMember = getOrCreateConsumerMember(change, request);
  const metadata = mergeMetadata(oldMember, request, context);
  const owned = request.topicPartitions && partitionSet(request.topicPartitions);
  const member = updateConsumerMember(shard, change, oldMember, { metadata, owned });
  const resolution = resolvePatterns(shard, change.group, context.permissions);
  const hasNewMatches = resolution.group.epoch > change.group.epoch;
  const replacesClassicGroup = shard.groups.has(groupId);
  commitConsumerGroupChange(shard, change, (writeErrorCode) => {
    const code = toCoordinatorError(writeErrorCode);
    respond(
      code === errorCodes.NONE
        ? buildResponse(shard, request, { oldMember, member, hasNewMatches })
        : consumerHeartbeatError(code),
    );
  });
  // If the write failed, the member was not added and needs no timers.
  const group = shard.consumerGroups.get(groupId);
  if (group?.members.has(memberId) !== true) return;
  if (replacesClassicGroup) scheduleAllTimeouts(shard, group);
  scheduleSessionTimeout(shard, groupId, member);
  const hasRevocationChanged =
    member.state !== oldMember.state || member.pendingRevocation !== oldMember.pendingRevocation;
  if (hasRevocationChanged) updateRevocationTimeout(shard, groupId, member);
  // The resolution is valid only on top of this heartbeat's change. If it is not written, the next heartbeat
  // repeats it.
  if (group === change.group && resolution.records.length > 0)
    commitConsumerGroupChange(shard, resolution, () => {});
}

/** Returns the member's updated metadata. Fields that the heartbeat omits keep their values. */
function mergeMetadata(
  { metadata }: ConsumerMember,
  request: ConsumerHeartbeatRequest,
  { clientId, clientHost }: RequestContext,
): ConsumerMemberMetadata {
  const { rebalanceTimeoutMs } = request;
  return {
    instanceId: request.instanceId ?? metadata.instanceId,
    rackId: request.rackId ?? metadata.rackId,
    clientId,
    clientHost,
    subscribedTopicNames: request.subscribedTopicNames ?? metadata.subscribedTopicNames,
    subscribedTopicRegex: request.subscribedTopicRegex ?? metadata.subscribedTopicRegex,
    rebalanceTimeoutMs: rebalanceTimeoutMs === -1 ? metadata.rebalanceTimeoutMs : rebalanceTimeoutMs,
    serverAssignor: request.serverAssignor ?? metadata.serverAssignor,
    classicMemberMetadata: null,
  };
}

/**
 * Builds the response. It includes the assignment only if the member is joining, the request sets all fields
 * (see `isFullRequest`), or the assignment changed.
 */
function buildResponse(
  shard: ShardState,
  request: ConsumerHeartbeatRequest,
  { oldMember, member: { memberId, epoch, assigned }, hasNewMatches }: HeartbeatResult,
): ConsumerHeartbeatResponse {
  const hasAssignmentChanged = !haveSameKeys(oldMember.assigned, assigned);
  const includesAssignment = request.memberEpoch === 0 || isFullRequest(request) || hasAssignmentChanged;
  const intervalMs = getNumericGroupConfig(shard.configs, request.groupId, 'consumer.heartbeat.interval.ms');
  // A member acknowledges a changed assignment as soon as it has applied it, and must not be interrupted.
  const needsFollowUp = hasNewMatches && !hasAssignmentChanged;
  return {
    errorCode: errorCodes.NONE,
    memberId,
    memberEpoch: epoch,
    heartbeatIntervalMs: needsFollowUp ? Math.min(intervalMs, followUpIntervalMs) : intervalMs,
    assignment: includesAssignment ? { topicPartitions: groupByTopic(assigned.keys()) } : null,
  };
}
