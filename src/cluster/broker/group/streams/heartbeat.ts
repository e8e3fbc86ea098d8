/**
 * Handles StreamsGroupHeartbeat, versions 0 and 1 (KIP-1071). A Kafka Streams thread uses it to join, to
 * report its topology and tasks, to receive its assignment, and to leave. The coordinator assigns the tasks
 * and creates the internal topics.
 */
import { errorCodes } from '../../../../formats/protocol/errors.ts';
import type { streamsGroupHeartbeatApi } from '../../../../formats/protocol/messages/streamsGroupHeartbeat.ts';
import type { Decoded, Encodable } from '../../../../formats/protocol/schema.ts';
import { catchApiError } from '../../controller/apiError.ts';
import { toCoordinatorError } from '../errorResponses.ts';
import type { Respond } from '../messageTypes.ts';
import type { RequestContext, ShardState } from '../shardState.ts';
import { checkStreamsHeartbeat } from './heartbeatChecks.ts';
import { buildStreamsHeartbeatResponse } from './heartbeatResponse.ts';
import { handleStreamsLeave } from './leave.ts';
import { getOrCreateStreamsGroup } from './membership.ts';
import { createMissingTopics } from './missingTopics.ts';
import { commitStreamsGroupChange } from './streamsGroupChange.ts';
import { scheduleSessionTimeout, updateRevocationTimeout } from './timeouts.ts';
import { updateStreamsMember } from './updateMember.ts';

export type StreamsHeartbeatRequest = Decoded<typeof streamsGroupHeartbeatApi.request>;
export type StreamsHeartbeatResponse = Encodable<typeof streamsGroupHeartbeatApi.response>;

/** Returns an error response if the request is invalid regardless of the group's state. */
export function validateStreamsHeartbeat(
  request: StreamsHeartbeatRequest,
): StreamsHeartbeatResponse | undefined {
  return catchAsResponse(() => checkStreamsHeartbeat(request));
}

/** Handles a heartbeat and responds after its changes are committed. */
export function streamsHeartbeat(
  shard: ShardState,
  request: StreamsHeartbeatRequest,
  context: RequestContext,
  respond: Respond<StreamsHeartbeatResponse>,
): void {
  const errorResponse = catchAsResponse(() => {
    if (request.memberEpoch < 0) handleStreamsLeave(shard, request, respond);
    else joinOrUpdate(shard, request, context, respond);
  });
  if (errorResponse !== undefined) respond(errorResponse);
}

function catchAsResponse(action: () => void): StreamsHeartbeatResponse | undefined {
  const error = catchApiError(action);
  return error && streamsHeartbeatError(error.code, error.message);
}

export function streamsHeartbeatError(
  errorCode: number,
  errorMessage: string | null = null,
): StreamsHeartbeatResponse {
  return {
    errorCode,
    errorMessage,
    memberId: '',
    memberEpoch: 0,
    heartbeatIntervalMs: 0,
    taskOffsetIntervalMs: 0,
    status: [],
    endpointInformationEpoch: 0,
  };
}

function joinOrUpdate(
  shard: ShardState,
  request: StreamsHeartbeatRequest,
  context: RequestContext,
  respond: Respond<StreamsHeartbeatResponse>,
): void {
  const { groupId, memberId } = request;
  const change = getOrCreateStreamsGroup(shard, request);
  const update = updateStreamsMember(shard, change, request, context);
  const { before, member, topology } = update;
  const topicCreationDetail = createMissingTopics(shard, groupId, topology.missingTopics, context);
  const response = buildStreamsHeartbeatResponse(shard, change.group, context.apiVersion, {
    request,
    update,
    topicCreationDetail,
  });
  commitStreamsGroupChange(shard, change, (writeErrorCode) => {
    const code = toCoordinatorError(writeErrorCode);
    respond(code === errorCodes.NONE ? response : streamsHeartbeatError(code));
  });
  // If the write failed, the member was not added and needs no timers.
  if (shard.streamsGroups.get(groupId)?.members.has(memberId) !== true) return;
  scheduleSessionTimeout(shard, groupId, memberId);
  const hasRevocationChanged =
    member.state !== before.state || member.pendingRevocation !== before.pendingRevocation;
  if (hasRevocationChanged) updateRevocationTimeout(shard, groupId, member);
}
