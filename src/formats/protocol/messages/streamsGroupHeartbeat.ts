/**
 * StreamsGroupHeartbeat: joins, stays in or leaves a streams group, whose tasks the coordinator assigns
 * (KIP-1071).
 *
 * - v1: the acceptable recovery lag, and requests for the full topology description (KIP-1331)
 */
import { api, array, boolean, int8, int16, int32, int64, string, struct } from '../schema.ts';
import { endpoint, keyValues, subtopology, taskIds, taskOffset } from './streamsGroupParts.ts';

const topicPartitions = array(struct({ topic: string(), partitions: array(int32()) }));

export const streamsGroupHeartbeatApi = api({
  key: 88,
  name: 'StreamsGroupHeartbeat',
  versions: [0, 1],
  flexible: 0,
  request: struct({
    groupId: string(),
    memberId: string(),
    // 0 joins, -1 leaves, and -2 leaves temporarily as a static member.
    memberEpoch: int32(),
    endpointInformationEpoch: int32(),
    // In the following fields, null and -1 mean unchanged since the last heartbeat.
    instanceId: string({ nullable: true, default: null }),
    rackId: string({ nullable: true, default: null }),
    rebalanceTimeoutMs: int32({ default: -1 }),
    // Sent only when joining.
    topology: struct(
      { epoch: int32(), subtopologies: array(subtopology) },
      { nullable: true, default: null },
    ),
    // The tasks that the member owns. Omitting a task acknowledges its revocation.
    activeTasks: array(taskIds, { nullable: true, default: null }),
    standbyTasks: array(taskIds, { nullable: true, default: null }),
    warmupTasks: array(taskIds, { nullable: true, default: null }),
    // The same for all members of one instance.
    processId: string({ nullable: true, default: null }),
    userEndpoint: struct(endpoint, { nullable: true, default: null }),
    clientTags: array(keyValues, { nullable: true, default: null }),
    taskOffsets: array(taskOffset, { nullable: true, default: null }),
    taskEndOffsets: array(taskOffset, { nullable: true, default: null }),
    shutdownApplication: boolean({ default: false }),
  }),
  response: struct({
    throttleTimeMs: int32({ default: 0 }),
    errorCode: int16(),
    errorMessage: string({ nullable: true, default: null }),
    memberId: string(),
    memberEpoch: int32(),
    heartbeatIntervalMs: int32(),
    acceptableRecoveryLagLegacy: int32({ until: 0, default: 0 }),
    taskOffsetIntervalMs: int32(),
    acceptableRecoveryLag: int64({ since: 1, default: -1, ignorable: true }),
    status: array(struct({ statusCode: int8(), statusDetail: string() }), { nullable: true }),
    // Null if unchanged.
    activeTasks: array(taskIds, { nullable: true, default: null }),
    standbyTasks: array(taskIds, { nullable: true, default: null }),
    warmupTasks: array(taskIds, { nullable: true, default: null }),
    topologyDescriptionRequired: boolean({ since: 1, default: false }),
    endpointInformationEpoch: int32(),
    partitionsByUserEndpoint: array(
      struct({
        userEndpoint: struct(endpoint),
        activePartitions: topicPartitions,
        standbyPartitions: topicPartitions,
      }),
      { nullable: true, default: null },
    ),
  }),
});
