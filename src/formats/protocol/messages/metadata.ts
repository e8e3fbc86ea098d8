/**
 * Metadata: returns the brokers, the topics and the leader of each partition.
 *
 * - v1: racks, the controller and internal topics
 * - v2: cluster ID
 * - v4: optional auto-creation
 * - v5: offline replicas
 * - v7: leader epochs
 * - v8: authorized operations
 * - v9: flexible
 * - v10: topic IDs in the response
 * - v12: topic IDs in the request
 * - v13: a top-level error (KIP-1102)
 */
import { api, array, boolean, int16, int32, string, struct, uuid } from '../schema.ts';

export const metadataApi = api({
  key: 3,
  name: 'Metadata',
  versions: [0, 13],
  flexible: 9,
  request: struct({
    // Null selects all topics. In v0, an empty list does.
    topics: array(
      struct({
        topicId: uuid({ since: 10, ignorable: true }),
        // Null if the topic is requested by ID, which brokers support from v12.
        name: string({ nullable: 10 }),
      }),
      { nullable: 1 },
    ),
    allowAutoTopicCreation: boolean({ since: 4, default: true }),
    includeClusterAuthorizedOperations: boolean({ since: 8, until: 10, default: false }),
    includeTopicAuthorizedOperations: boolean({ since: 8, default: false }),
  }),
  response: struct({
    throttleTimeMs: int32({ since: 3, default: 0, ignorable: true }),
    brokers: array(
      struct({
        nodeId: int32({ mapKey: true }),
        host: string(),
        port: int32(),
        rack: string({ since: 1, nullable: true, default: null, ignorable: true }),
      }),
    ),
    clusterId: string({ since: 2, nullable: true, default: null, ignorable: true }),
    controllerId: int32({ since: 1, default: -1, ignorable: true }),
    topics: array(
      struct({
        errorCode: int16(),
        // Null if the requested topic ID is unknown.
        name: string({ nullable: 12, mapKey: true }),
        topicId: uuid({ since: 10, ignorable: true }),
        isInternal: boolean({ since: 1, default: false, ignorable: true }),
        partitions: array(
          struct({
            errorCode: int16(),
            partitionIndex: int32(),
            leaderId: int32(),
            leaderEpoch: int32({ since: 7, default: -1, ignorable: true }),
            replicaNodes: array(int32()),
            isrNodes: array(int32()),
            offlineReplicas: array(int32(), { since: 5, ignorable: true }),
          }),
        ),
        // One bit per operation, or the minimum int32 if not requested.
        topicAuthorizedOperations: int32({ since: 8, default: -0x80000000 }),
      }),
    ),
    clusterAuthorizedOperations: int32({ since: 8, until: 10, default: -0x80000000 }),
    errorCode: int16({ since: 13, ignorable: true }),
  }),
});
