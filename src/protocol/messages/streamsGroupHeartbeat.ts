/**
 * StreamsGroupHeartbeat: an instance of Kafka Streams joins, stays in, and leaves a group whose tasks the
 * coordinator assigns (KIP-1071). v1 how far a state may be behind and still be taken for restored; whether
 * the coordinator wants the whole topology (KIP-1331).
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
    // 0 joins, -1 leaves, -2 leaves as a static member that will be back.
    memberEpoch: int32(),
    endpointInformationEpoch: int32(),
    // From here on, null and -1 mean: as in the last heartbeat.
    instanceId: string({ nullable: true, default: null }),
    rackId: string({ nullable: true, default: null }),
    rebalanceTimeoutMs: int32({ default: -1 }),
    // Only of one that joins.
    topology: struct(
      { epoch: int32(), subtopologies: array(subtopology) },
      { nullable: true, default: null },
    ),
    // What the member has now: how it acknowledges a revocation.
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
    // Null when they have not changed.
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
