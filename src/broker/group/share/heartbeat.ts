/**
 * ShareGroupHeartbeat, version 1: with it a member joins, tells what it reads, is told which partitions it
 * shall read, and leaves (KIP-932). Members share partitions, so that nobody has to give one up first.
 */
import { errorCodes } from '../../../protocol/errors.ts';
import type { shareGroupHeartbeatApi } from '../../../protocol/messages/shareGroupHeartbeat.ts';
import type { Decoded, Encodable } from '../../../protocol/schema.ts';
import { Refusal, refusalOf } from '../../controller/refusal.ts';
import { groupByTopic, haveSameKeys } from '../consumer/partitions.ts';
import { toCoordinatorError } from '../errorResponses.ts';
import { getNumericGroupConfig } from '../groupConfigs.ts';
import type { Respond } from '../messageTypes.ts';
import { checkHeartbeatIds, checkShareMemberId, throwInvalidRequestIf } from '../requestChecks.ts';
import type { RequestContext, ShardState } from '../shardState.ts';
import type { ShareMember } from './group.ts';
import { commitShareGroupChange, ShareGroupChange } from './groupChange.ts';
import { initializeMissingShareStates } from './keptStates.ts';
import { findShareGroup, findShareMember, takeStep } from './subscribe.ts';
import { expectShareMember, shareTimers, withoutMember } from './timeouts.ts';

export type ShareHeartbeatRequest = Decoded<typeof shareGroupHeartbeatApi.request>;
export type ShareHeartbeatResponse = Encodable<typeof shareGroupHeartbeatApi.response>;

const leaveEpoch = -1;

/** Answers when what the heartbeat has changed is committed. */
export function shareHeartbeat(
  shard: ShardState,
  request: ShareHeartbeatRequest,
  context: RequestContext,
  respond: Respond<ShareHeartbeatResponse>,
): void {
  respondOnError(respond, () => {
    checkHeartbeat(request);
    if (request.memberEpoch === leaveEpoch) leave(shard, request, respond);
    else joinOrUpdate(shard, request, context, respond);
  });
}

export function shareHeartbeatError(
  errorCode: number,
  errorMessage: string | null = null,
): ShareHeartbeatResponse {
  return { errorCode, errorMessage, memberEpoch: 0, heartbeatIntervalMs: 0 };
}

function respondOnError(respond: Respond<ShareHeartbeatResponse>, run: () => void): void {
  const error = refusalOf(run);
  if (error !== undefined) respond(shareHeartbeatError(error.code, error.message));
}

/** @throws Refusal with INVALID_REQUEST */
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
  commitShareGroupChange(shard, withoutMember(group, memberId), (error) =>
    respond({ errorCode: toCoordinatorError(error), memberId, memberEpoch, heartbeatIntervalMs: 0 }),
  );
  shareTimers.onMemberLeft(shard, groupId, memberId);
}

/** @param originalMember what the client knows of itself, when the coordinator goes on by itself after a first step */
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
    throw new Refusal(errorCodes.GROUP_MAX_SIZE_REACHED, message);
  }
  const oldMember = findShareMember(group, request);
  const change = new ShareGroupChange(group);
  const member = takeStep(shard, change, oldMember, {
    rackId: rackId ?? oldMember.metadata.rackId,
    clientId: context.clientId,
    clientHost: context.clientHost,
    subscribedTopicNames: subscribedTopicNames?.toSorted() ?? oldMember.metadata.subscribedTopicNames,
  });
  const clientView = originalMember ?? oldMember;
  commitShareGroupChange(shard, change, (error) => {
    const code = toCoordinatorError(error);
    // A partition is assigned once it is known how far the group is there. The member need not ask again to
    // hear of it.
    const resume = (): void =>
      respondOnError(respond, () => {
        const groupExists = shard.shareGroups.has(groupId);
        if (groupExists)
          joinOrUpdate(shard, { ...request, memberEpoch: member.epoch }, context, respond, clientView);
        else respond(shareHeartbeatError(errorCodes.NOT_COORDINATOR));
      });
    if (code !== errorCodes.NONE) respond(shareHeartbeatError(code));
    else if (originalMember !== undefined || !initializeMissingShareStates(shard, groupId, resume)) {
      respond(buildResponse(shard, request, clientView, member));
    }
  });
  // A member that the log did not take is none.
  if (shard.shareGroups.get(groupId)?.members.has(memberId)) expectShareMember(shard, groupId, memberId);
}

/** The assignment is told to who may not know it: it has changed, or the client says everything anew. */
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
