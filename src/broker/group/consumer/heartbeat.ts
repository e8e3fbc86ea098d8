/**
 * ConsumerGroupHeartbeat, versions 0 and 1: with it a member joins, tells what it reads and what it has, is
 * told what it shall have, and leaves. The coordinator makes the assignment, and members do not wait for each
 * other's answers (KIP-848).
 */
import { errorCodes } from '../../../protocol/errors.ts';
import type { consumerGroupHeartbeatApi } from '../../../protocol/messages/consumerGroupHeartbeat.ts';
import type { Decoded, Encodable } from '../../../protocol/schema.ts';
import { refusalOf } from '../../controller/refusal.ts';
import { coordinatorError } from '../errorResponses.ts';
import { groupNumber } from '../groupConfigs.ts';
import type { Respond } from '../messageTypes.ts';
import type { RequestContext, ShardState } from '../shardState.ts';
import { carryOut } from './groupChange.ts';
import { checkHeartbeat, hasEverything } from './heartbeatChecks.ts';
import { leave } from './leave.ts';
import type { ConsumerMember, MemberMetadata } from './member.ts';
import { takeStep } from './memberStep.ts';
import { byTopic, isSame, partitionSet } from './partitions.ts';
import { memberOf, openGroup } from './subscribe.ts';
import { expectMember, expectMembers, expectRevocation } from './timeouts.ts';

export type ConsumerHeartbeat = Decoded<typeof consumerGroupHeartbeatApi.request>;
export type ConsumerHeartbeatResponse = Encodable<typeof consumerGroupHeartbeatApi.response>;

/** The answer to a heartbeat that is wrong by itself, whatever the group. */
export function heartbeatRefusal(
  request: ConsumerHeartbeat,
  apiVersion: number,
): ConsumerHeartbeatResponse | undefined {
  return refusing(() => checkHeartbeat(request, apiVersion));
}

/** Answers when what the heartbeat has changed is committed. */
export function consumerHeartbeat(
  shard: ShardState,
  request: ConsumerHeartbeat,
  context: RequestContext,
  respond: Respond<ConsumerHeartbeatResponse>,
): void {
  const refused = refusing(() => {
    if (request.memberEpoch < 0) leave(shard, request, respond);
    else stay(shard, request, context, respond);
  });
  if (refused !== undefined) respond(refused);
}

function refusing(work: () => void): ConsumerHeartbeatResponse | undefined {
  const refusal = refusalOf(work);
  return refusal && heartbeatError(refusal.code, refusal.message);
}

export function heartbeatError(
  errorCode: number,
  errorMessage: string | null = null,
): ConsumerHeartbeatResponse {
  return { errorCode, errorMessage, memberEpoch: 0, heartbeatIntervalMs: 0 };
}

function stay(
  shard: ShardState,
  received: ConsumerHeartbeat,
  context: RequestContext,
  respond: Respond<ConsumerHeartbeatResponse>,
): void {
  const memberId = received.memberId === '' ? shard.newMemberId(context.clientId) : received.memberId;
  const request = { ...received, memberId };
  const { groupId } = request;
  const change = openGroup(shard, request);
  const before = memberOf(change, request);
  const metadata = metadataOf(before, request, context);
  const owned = request.topicPartitions && partitionSet(request.topicPartitions);
  const member = takeStep(shard, change, before, { metadata, owned, context });
  const takesOver = shard.groups.has(groupId);
  carryOut(shard, change, (error) => {
    const code = coordinatorError(error);
    respond(code === errorCodes.NONE ? answer(shard, request, before, member) : heartbeatError(code));
  });
  // A member that the log did not take is none.
  const group = shard.consumerGroups.get(groupId);
  if (group?.members.has(memberId) !== true) return;
  if (takesOver) expectMembers(shard, group);
  expectMember(shard, groupId, member);
  const hasMoved = member.state !== before.state || member.revoking !== before.revoking;
  if (hasMoved) expectRevocation(shard, groupId, member);
}

/** What the heartbeat leaves out is as it was. */
function metadataOf(
  { metadata }: ConsumerMember,
  request: ConsumerHeartbeat,
  { clientId, clientHost }: RequestContext,
): MemberMetadata {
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

/** The assignment is told to who may not know it: it has changed, or the client says everything anew. */
function answer(
  shard: ShardState,
  request: ConsumerHeartbeat,
  before: ConsumerMember,
  { memberId, epoch, held }: ConsumerMember,
): ConsumerHeartbeatResponse {
  const isTold = request.memberEpoch === 0 || hasEverything(request) || !isSame(before.held, held);
  return {
    errorCode: errorCodes.NONE,
    memberId,
    memberEpoch: epoch,
    heartbeatIntervalMs: groupNumber(shard.configs, request.groupId, 'consumer.heartbeat.interval.ms'),
    assignment: isTold ? { topicPartitions: byTopic(held.keys()) } : null,
  };
}
