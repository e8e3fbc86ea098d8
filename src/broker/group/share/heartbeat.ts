/**
 * ShareGroupHeartbeat, version 1: with it a member joins, tells what it reads, is told which partitions it
 * shall read, and leaves (KIP-932). Members share partitions, so that nobody has to give one up first.
 */
import { errorCodes } from '../../../protocol/errors.ts';
import type { shareGroupHeartbeatApi } from '../../../protocol/messages/shareGroupHeartbeat.ts';
import type { Decoded, Encodable } from '../../../protocol/schema.ts';
import { Refusal, refusalOf } from '../../controller/refusal.ts';
import { byTopic, isSame } from '../consumer/partitions.ts';
import { coordinatorError } from '../errorResponses.ts';
import { groupNumber } from '../groupConfigs.ts';
import type { Respond } from '../messageTypes.ts';
import { checkNames, checkOwnId, refuseWhen } from '../requestChecks.ts';
import type { RequestContext, ShardState } from '../shardState.ts';
import type { ShareMember } from './group.ts';
import { carryOut, ShareGroupChange } from './groupChange.ts';
import { initializeStates } from './keptStates.ts';
import { findShareGroup, findShareMember, takeStep } from './subscribe.ts';
import { expectShareMember, shareTimers, withoutMember } from './timeouts.ts';

export type ShareHeartbeat = Decoded<typeof shareGroupHeartbeatApi.request>;
export type ShareHeartbeatResponse = Encodable<typeof shareGroupHeartbeatApi.response>;

const leavingEpoch = -1;

/** Answers when what the heartbeat has changed is committed. */
export function shareHeartbeat(
  shard: ShardState,
  request: ShareHeartbeat,
  context: RequestContext,
  respond: Respond<ShareHeartbeatResponse>,
): void {
  attempt(respond, () => {
    checkHeartbeat(request);
    if (request.memberEpoch === leavingEpoch) leave(shard, request, respond);
    else stay(shard, request, context, respond);
  });
}

export function shareHeartbeatError(
  errorCode: number,
  errorMessage: string | null = null,
): ShareHeartbeatResponse {
  return { errorCode, errorMessage, memberEpoch: 0, heartbeatIntervalMs: 0 };
}

function attempt(respond: Respond<ShareHeartbeatResponse>, run: () => void): void {
  const refusal = refusalOf(run);
  if (refusal !== undefined) respond(shareHeartbeatError(refusal.code, refusal.message));
}

/** @throws Refusal with INVALID_REQUEST */
function checkHeartbeat(request: ShareHeartbeat): void {
  const { memberEpoch, subscribedTopicNames } = request;
  checkOwnId(request.memberId);
  checkNames({ ...request, instanceId: null });
  const namesNothing = subscribedTopicNames === null || subscribedTopicNames.length === 0;
  refuseWhen(memberEpoch === 0 && namesNothing, 'SubscribedTopicNames must be set in first request.');
  refuseWhen(memberEpoch < leavingEpoch, 'MemberEpoch is invalid.');
}

function leave(shard: ShardState, request: ShareHeartbeat, respond: Respond<ShareHeartbeatResponse>): void {
  const { groupId, memberId, memberEpoch } = request;
  const group = findShareGroup(shard, groupId, false);
  findShareMember(group, request);
  carryOut(shard, withoutMember(group, memberId), (error) =>
    respond({ errorCode: coordinatorError(error), memberId, memberEpoch, heartbeatIntervalMs: 0 }),
  );
  shareTimers.left(shard, groupId, memberId);
}

/** @param known what the client knows of itself, when the coordinator goes on by itself after a first step */
function stay(
  shard: ShardState,
  request: ShareHeartbeat,
  context: RequestContext,
  respond: Respond<ShareHeartbeatResponse>,
  known?: ShareMember,
): void {
  const { groupId, memberId, memberEpoch, rackId, subscribedTopicNames } = request;
  const group = findShareGroup(shard, groupId, memberEpoch === 0);
  const { shareMaxSize } = shard.configs;
  if (group.members.size >= shareMaxSize && !group.members.has(memberId)) {
    const why = `The share group has reached its maximum capacity of ${shareMaxSize} members.`;
    throw new Refusal(errorCodes.GROUP_MAX_SIZE_REACHED, why);
  }
  const before = findShareMember(group, request);
  const change = new ShareGroupChange(group);
  const member = takeStep(shard, change, before, {
    rackId: rackId ?? before.metadata.rackId,
    clientId: context.clientId,
    clientHost: context.clientHost,
    subscribedTopicNames: subscribedTopicNames?.toSorted() ?? before.metadata.subscribedTopicNames,
  });
  const told = known ?? before;
  carryOut(shard, change, (error) => {
    const code = coordinatorError(error);
    // A partition is assigned once it is known how far the group is there. The member need not ask again to
    // hear of it.
    const goOn = (): void =>
      attempt(respond, () => {
        const isHere = shard.shareGroups.has(groupId);
        if (isHere) stay(shard, { ...request, memberEpoch: member.epoch }, context, respond, told);
        else respond(shareHeartbeatError(errorCodes.NOT_COORDINATOR));
      });
    if (code !== errorCodes.NONE) respond(shareHeartbeatError(code));
    else if (known !== undefined || !initializeStates(shard, groupId, goOn)) {
      respond(answer(shard, request, told, member));
    }
  });
  // A member that the log did not take is none.
  if (shard.shareGroups.get(groupId)?.members.has(memberId)) expectShareMember(shard, groupId, memberId);
}

/** The assignment is told to who may not know it: it has changed, or the client says everything anew. */
function answer(
  shard: ShardState,
  { groupId, subscribedTopicNames }: ShareHeartbeat,
  before: ShareMember,
  { memberId, epoch, partitions }: ShareMember,
): ShareHeartbeatResponse {
  const isTold = subscribedTopicNames !== null || !isSame(before.partitions, partitions);
  return {
    errorCode: errorCodes.NONE,
    memberId,
    memberEpoch: epoch,
    heartbeatIntervalMs: groupNumber(shard.configs, groupId, 'share.heartbeat.interval.ms'),
    assignment: isTold ? { topicPartitions: byTopic(partitions) } : null,
  };
}
