/**
 * StreamsGroupHeartbeat, versions 0 and 1: with it a thread of Kafka Streams joins, tells what the
 * application consists of and what it works on, is told what it shall work on, and leaves. The coordinator
 * assigns the tasks, and has the topics created that lie between them (KIP-1071).
 */
import { errorCodes } from '../../../protocol/errors.ts';
import type { streamsGroupHeartbeatApi } from '../../../protocol/messages/streamsGroupHeartbeat.ts';
import type { Decoded, Encodable } from '../../../protocol/schema.ts';
import { refusalOf } from '../../controller/refusal.ts';
import { toCoordinatorError } from '../errorResponses.ts';
import type { Respond } from '../messageTypes.ts';
import type { RequestContext, ShardState } from '../shardState.ts';
import { answer } from './answer.ts';
import { carryOut } from './groupChange.ts';
import { checkHeartbeat } from './heartbeatChecks.ts';
import { openGroup } from './join.ts';
import { leave } from './leave.ts';
import { takeStep } from './memberStep.ts';
import { createMissingTopics } from './missingTopics.ts';
import { expectMember, expectRevocation } from './timeouts.ts';

export type StreamsHeartbeat = Decoded<typeof streamsGroupHeartbeatApi.request>;
export type StreamsHeartbeatResponse = Encodable<typeof streamsGroupHeartbeatApi.response>;

/** The answer to a heartbeat that is wrong by itself, whatever the group. */
export function heartbeatRefusal(request: StreamsHeartbeat): StreamsHeartbeatResponse | undefined {
  return refusing(() => checkHeartbeat(request));
}

/** Answers when what the heartbeat has changed is committed. */
export function streamsHeartbeat(
  shard: ShardState,
  request: StreamsHeartbeat,
  context: RequestContext,
  respond: Respond<StreamsHeartbeatResponse>,
): void {
  const refused = refusing(() => {
    if (request.memberEpoch < 0) leave(shard, request, respond);
    else stay(shard, request, context, respond);
  });
  if (refused !== undefined) respond(refused);
}

function refusing(work: () => void): StreamsHeartbeatResponse | undefined {
  const refusal = refusalOf(work);
  return refusal && heartbeatError(refusal.code, refusal.message);
}

export function heartbeatError(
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
    status: null,
    endpointInformationEpoch: 0,
  };
}

function stay(
  shard: ShardState,
  request: StreamsHeartbeat,
  context: RequestContext,
  respond: Respond<StreamsHeartbeatResponse>,
): void {
  const { groupId, memberId } = request;
  const change = openGroup(shard, request);
  const step = takeStep(shard, change, request, context);
  const { before, member, topology } = step;
  const aboutTopics = createMissingTopics(shard, groupId, topology.missingTopics, context);
  const told = answer(shard, change.group, context.apiVersion, { request, step, aboutTopics });
  carryOut(shard, change, (error) => {
    const code = toCoordinatorError(error);
    respond(code === errorCodes.NONE ? told : heartbeatError(code));
  });
  // A member that the log did not take is none.
  if (shard.streamsGroups.get(groupId)?.members.has(memberId) !== true) return;
  expectMember(shard, groupId, memberId);
  const hasMoved = member.state !== before.state || member.revoking !== before.revoking;
  if (hasMoved) expectRevocation(shard, groupId, member);
}
