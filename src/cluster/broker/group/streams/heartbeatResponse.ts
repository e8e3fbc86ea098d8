/**
 * Builds the StreamsGroupHeartbeat response, with the member's tasks if they changed, the group's status, and
 * the partitions of each endpoint.
 */
import { errorCodes } from '../../../../formats/protocol/errors.ts';
import { getNumericGroupConfig } from '../groupConfigs.ts';
import type { ShardState } from '../shardState.ts';
import { affectsEndpoints, partitionsByEndpoint } from './endpoints.ts';
import type { StreamsHeartbeatRequest, StreamsHeartbeatResponse } from './heartbeat.ts';
import type { StreamsMember } from './member.ts';
import type { StreamsGroup } from './streamsGroup.ts';
import { areTasksEqual, includesAllTasks, toTaskLists } from './tasks.ts';
import { statusCodes } from './topicProblem.ts';
import { getRackAwareTags } from './topology.ts';
import type { StreamsMemberUpdate } from './updateMember.ts';

/**
 * Kafka's internal configs `group.streams.task.offset.interval.ms` and
 * `group.streams.acceptable.recovery.lag`.
 */
const taskOffsetIntervalMs = 60_000;
const acceptableRecoveryLag = 10_000;

/** From this version, clients support the status MISSING_CLIENT_TAGS. */
const clientTagStatusVersion = 1;

interface ResponseInputs {
  readonly request: StreamsHeartbeatRequest;
  readonly update: StreamsMemberUpdate;
  /** Text to append to the status for missing topics. */
  readonly topicCreationDetail: string;
}

export function buildStreamsHeartbeatResponse(
  { configs, topics }: ShardState,
  group: StreamsGroup,
  apiVersion: number,
  { request, update, topicCreationDetail }: ResponseInputs,
): StreamsHeartbeatResponse {
  const { before, member, topology, owned } = update;
  const { inMemoryState, groupId } = group;
  if (affectsEndpoints(before, member)) inMemoryState.endpointEpoch += 1;
  const hasCurrentEndpoints = inMemoryState.endpointEpoch === request.endpointInformationEpoch;
  // A member that sends its previous epoch or omits one of its tasks has missed the last response.
  const missedLastResponse =
    request.memberEpoch !== before.epoch || (owned !== null && !includesAllTasks(owned, member.assigned));
  const includesTasks =
    request.memberEpoch === 0 || missedLastResponse || !areTasksEqual(before.assigned, member.assigned);
  const status = [
    ...groupStatus(group, update, topicCreationDetail),
    ...(apiVersion >= clientTagStatusVersion ? tagStatus(getRackAwareTags(configs, groupId), member) : []),
  ];
  return {
    errorCode: errorCodes.NONE,
    memberId: member.memberId,
    memberEpoch: member.epoch,
    heartbeatIntervalMs: getNumericGroupConfig(configs, groupId, 'streams.heartbeat.interval.ms'),
    taskOffsetIntervalMs,
    acceptableRecoveryLag,
    status: status.map(([name, statusDetail]) => ({ statusCode: statusCodes[name], statusDetail })),
    ...(includesTasks && toTaskLists(member.assigned)),
    endpointInformationEpoch: inMemoryState.endpointEpoch,
    partitionsByUserEndpoint: hasCurrentEndpoints ? null : partitionsByEndpoint(group, topology, topics),
  };
}

type Status = readonly [name: keyof typeof statusCodes, detail: string];

function* groupStatus(
  { topology: groupTopology, inMemoryState }: StreamsGroup,
  { member, topology, delayReason }: StreamsMemberUpdate,
  topicCreationDetail: string,
): Generator<Status> {
  const { problem } = topology;
  const { topologyEpoch } = member.metadata;
  if (groupTopology !== undefined && topologyEpoch < groupTopology.epoch) {
    const detail = `The member's topology epoch ${topologyEpoch} is behind the group's topology epoch ${groupTopology.epoch}.`;
    yield ['staleTopology', detail];
  }
  if (delayReason !== undefined) yield ['assignmentDelayed', delayReason];
  if (problem !== undefined) yield [problem.status, problem.message + topicCreationDetail];
  if (inMemoryState.shutdownRequestedBy !== undefined) {
    const requester = `Streams group member ${inMemoryState.shutdownRequestedBy}`;
    const detail = `${requester} encountered a fatal error and requested a shutdown for the entire application.`;
    yield ['shutdownApplication', detail];
  }
}

function tagStatus(requiredTags: readonly string[], { metadata }: StreamsMember): readonly Status[] {
  const missing = requiredTags.filter((tag) => !metadata.clientTags.some(({ key }) => key === tag));
  if (missing.length === 0) return [];
  const detail =
    `Missing required client tags for rack-aware standby assignment: [${missing.join(', ')}]. ` +
    "Configure them via 'client.tag.<tagKey>' in your Streams config.";
  return [['missingClientTags', detail]];
}
