/**
 * What a heartbeat is answered: the member's tasks when they have changed, what keeps the group from working,
 * and who has what.
 */
import { errorCodes } from '../../../protocol/errors.ts';
import { getNumericGroupConfig } from '../groupConfigs.ts';
import type { ShardState } from '../shardState.ts';
import { concernsEndpoints, endpointsOf } from './endpoints.ts';
import type { StreamsGroup } from './group.ts';
import type { StreamsHeartbeat, StreamsHeartbeatResponse } from './heartbeat.ts';
import type { StreamsMember } from './member.ts';
import type { Step } from './memberStep.ts';
import { areSame, hasAll, named } from './tasks.ts';
import { statusCodes } from './topicProblem.ts';
import { rackTagsOf } from './topology.ts';

/**
 * Kafka's internal configs `group.streams.task.offset.interval.ms` and
 * `group.streams.acceptable.recovery.lag`.
 */
const taskOffsetIntervalMs = 60_000;
const acceptableRecoveryLag = 10_000;

/** From this version on clients know the status MISSING_CLIENT_TAGS. */
const firstWithTags = 1;

interface Answered {
  readonly request: StreamsHeartbeat;
  readonly step: Step;
  /** What there is to add about topics that are missing. */
  readonly aboutTopics: string;
}

export function answer(
  { configs, topics }: ShardState,
  group: StreamsGroup,
  apiVersion: number,
  { request, step, aboutTopics }: Answered,
): StreamsHeartbeatResponse {
  const { before, member, topology, owned } = step;
  const { live, groupId } = group;
  if (concernsEndpoints(before, member)) live.endpointEpoch += 1;
  const knowsEndpoints = live.endpointEpoch === request.endpointInformationEpoch;
  // Who comes with the epoch before, or without a task of its own, has not heard the last answer.
  const isBehind = request.memberEpoch !== before.epoch || (owned !== null && !hasAll(owned, member.held));
  const isTold = request.memberEpoch === 0 || isBehind || !areSame(before.held, member.held);
  const status = [
    ...groupStatus(group, step, aboutTopics),
    ...(apiVersion >= firstWithTags ? tagStatus(rackTagsOf(configs, groupId), member) : []),
  ];
  return {
    errorCode: errorCodes.NONE,
    memberId: member.memberId,
    memberEpoch: member.epoch,
    heartbeatIntervalMs: getNumericGroupConfig(configs, groupId, 'streams.heartbeat.interval.ms'),
    taskOffsetIntervalMs,
    acceptableRecoveryLag,
    status: status.map(([name, statusDetail]) => ({ statusCode: statusCodes[name], statusDetail })),
    ...(isTold && named(member.held)),
    endpointInformationEpoch: live.endpointEpoch,
    partitionsByUserEndpoint: knowsEndpoints ? null : endpointsOf(group, topology, topics),
  };
}

type Status = readonly [name: keyof typeof statusCodes, detail: string];

function* groupStatus(
  { topology: known, live }: StreamsGroup,
  { member, topology, delay }: Step,
  aboutTopics: string,
): Generator<Status> {
  const { problem } = topology;
  const { topologyEpoch } = member.metadata;
  if (known !== undefined && topologyEpoch < known.epoch) {
    const why = `The member's topology epoch ${topologyEpoch} is behind the group's topology epoch ${known.epoch}.`;
    yield ['staleTopology', why];
  }
  if (delay !== undefined) yield ['assignmentDelayed', delay];
  if (problem !== undefined) yield [problem.status, problem.message + aboutTopics];
  if (live.shutdownAskedBy !== undefined) {
    const who = `Streams group member ${live.shutdownAskedBy}`;
    const why = `${who} encountered a fatal error and requested a shutdown for the entire application.`;
    yield ['shutdownApplication', why];
  }
}

function tagStatus(wanted: readonly string[], { metadata }: StreamsMember): readonly Status[] {
  const missing = wanted.filter((tag) => !metadata.clientTags.some(({ key }) => key === tag));
  if (missing.length === 0) return [];
  const why =
    `Missing required client tags for rack-aware standby assignment: [${missing.join(', ')}]. ` +
    "Configure them via 'client.tag.<tagKey>' in your Streams config.";
  return [['missingClientTags', why]];
}
