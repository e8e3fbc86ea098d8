/** Validates the fields of a StreamsGroupHeartbeat request. */
import { errorCodes } from '../../../../formats/protocol/errors.ts';
import { ApiError } from '../../controller/apiError.ts';
import { validateTopicName } from '../../controller/topicName.ts';
import { isInternalTopic } from '../../internalTopics.ts';
import { staticLeaveEpoch } from '../memberChecks.ts';
import { checkHeartbeatIds, throwInvalidRequestIf } from '../requestChecks.ts';
import type { ConfiguredTopology } from './configuredTopology.ts';
import type { StreamsHeartbeatRequest } from './heartbeat.ts';
import type { Topology } from './records.ts';
import { topologyTopicNames } from './topology.ts';

/** @throws INVALID_REQUEST or STREAMS_INVALID_TOPOLOGY */
export function checkStreamsHeartbeat(request: StreamsHeartbeatRequest): void {
  const { instanceId, memberEpoch, topology, activeTasks, standbyTasks, warmupTasks } = request;
  if (topology !== null) checkTopics(topology);
  checkHeartbeatIds(request);
  if (memberEpoch === 0) checkJoin(request);
  throwInvalidRequestIf(memberEpoch === staticLeaveEpoch && instanceId === null, "InstanceId can't be null.");
  throwInvalidRequestIf(
    memberEpoch < staticLeaveEpoch,
    `MemberEpoch is ${memberEpoch}, but must be greater than or equal to ${staticLeaveEpoch}.`,
  );
  const taskListCount = [activeTasks, standbyTasks, warmupTasks].filter((tasks) => tasks !== null).length;
  throwInvalidRequestIf(
    taskListCount === 1 || taskListCount === 2,
    'If one task-type is non-null, all must be non-null.',
  );
  throwInvalidRequestIf(
    memberEpoch !== 0 && topology !== null,
    'Topology can only be provided when (re-)joining.',
  );
}

function checkJoin(request: StreamsHeartbeatRequest): void {
  const { rebalanceTimeoutMs, activeTasks, standbyTasks, warmupTasks, topology } = request;
  throwInvalidRequestIf(rebalanceTimeoutMs === -1, 'RebalanceTimeoutMs must be provided in first request.');
  throwInvalidRequestIf(activeTasks?.length !== 0, 'ActiveTasks must be empty when (re-)joining.');
  throwInvalidRequestIf(standbyTasks?.length !== 0, 'StandbyTasks must be empty when (re-)joining.');
  throwInvalidRequestIf(warmupTasks?.length !== 0, 'WarmupTasks must be empty when (re-)joining.');
  throwInvalidRequestIf(topology === null, 'Topology must be non-null when (re-)joining.');
  const repartitions = topology?.subtopologies.flatMap(
    ({ repartitionSourceTopics }) => repartitionSourceTopics,
  );
  const hasNegativeCount = repartitions?.some(({ partitions }) => partitions < 0) === true;
  throwInvalidRequestIf(hasNegativeCount, 'Number of partitions must be at least 1.');
  const changelogs = topology?.subtopologies.flatMap(({ stateChangelogTopics }) => stateChangelogTopics);
  const changelogWithCount = changelogs?.find(({ partitions }) => partitions !== 0);
  if (changelogWithCount === undefined) return;
  throw new ApiError(
    errorCodes.STREAMS_INVALID_TOPOLOGY,
    `Changelog topic ${changelogWithCount.name} must have an undefined partition count, but it is set to ${changelogWithCount.partitions}.`,
  );
}

function checkTopics({ subtopologies }: Pick<Topology, 'subtopologies'>): void {
  const names = topologyTopicNames({ subtopologies });
  const internalTopics = names.filter(isInternalTopic);
  const illegalNames = names.filter((name) => validateTopicName(name) !== undefined);
  if (internalTopics.length > 0) {
    throw new ApiError(
      errorCodes.STREAMS_INVALID_TOPOLOGY,
      `Use of Kafka internal topics ${internalTopics.join()} in a Kafka Streams topology is prohibited.`,
    );
  }
  if (illegalNames.length > 0) {
    const message = `Topic names ${illegalNames.join()} are not valid topic names.`;
    throw new ApiError(errorCodes.STREAMS_INVALID_TOPOLOGY, message);
  }
  const hasPatterns = subtopologies.some(({ sourceTopicRegex }) => sourceTopicRegex.length > 0);
  throwInvalidRequestIf(hasPatterns, 'Regular expressions for source topics are not supported yet.');
}

/** @throws INVALID_REQUEST if the member reports a task that is not in the topology */
export function checkTasks(
  { subtopologies, problem }: ConfiguredTopology,
  request: StreamsHeartbeatRequest,
): void {
  if (problem !== undefined) return;
  const { activeTasks, standbyTasks, warmupTasks } = request;
  const reportedTasks = [activeTasks, standbyTasks, warmupTasks].flatMap((tasks) => tasks ?? []);
  for (const { subtopologyId, partitions } of reportedTasks) {
    const tasks = subtopologies?.get(subtopologyId)?.tasks;
    throwInvalidRequestIf(
      tasks === undefined,
      `Subtopology ${subtopologyId} does not exist in the topology.`,
    );
    const invalidPartition = partitions.find((partition) => partition < 0 || partition >= (tasks ?? 0));
    throwInvalidRequestIf(
      invalidPartition !== undefined,
      `Task ${invalidPartition} for subtopology ${subtopologyId} is invalid. Number of tasks for this subtopology: ${tasks}`,
    );
  }
}
