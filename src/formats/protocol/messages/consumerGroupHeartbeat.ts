/**
 * ConsumerGroupHeartbeat: joins, stays in or leaves a consumer group (KIP-848).
 *
 * - v1: regular expression subscriptions and client-generated member IDs (KIP-1082)
 */
import { api, array, int16, int32, string, struct, uuid } from '../schema.ts';

const topicPartitions = struct({ topicId: uuid(), partitions: array(int32()) });

export const consumerGroupHeartbeatApi = api({
  key: 68,
  name: 'ConsumerGroupHeartbeat',
  versions: [0, 1],
  flexible: 0,
  request: struct({
    groupId: string(),
    memberId: string(),
    // 0 joins, -1 leaves, and -2 leaves temporarily as a static member.
    memberEpoch: int32(),
    // In the following fields, null and -1 mean unchanged since the last heartbeat.
    instanceId: string({ nullable: true, default: null }),
    rackId: string({ nullable: true, default: null }),
    rebalanceTimeoutMs: int32({ default: -1 }),
    subscribedTopicNames: array(string(), { nullable: true, default: null }),
    subscribedTopicRegex: string({ since: 1, nullable: true, default: null }),
    serverAssignor: string({ nullable: true, default: null }),
    // The partitions that the member owns. Omitting a partition acknowledges its revocation.
    topicPartitions: array(topicPartitions, { nullable: true, default: null }),
  }),
  response: struct({
    throttleTimeMs: int32({ default: 0 }),
    errorCode: int16(),
    errorMessage: string({ nullable: true, default: null }),
    memberId: string({ nullable: true, default: null }),
    memberEpoch: int32(),
    heartbeatIntervalMs: int32(),
    // Null if unchanged.
    assignment: struct({ topicPartitions: array(topicPartitions) }, { nullable: true, default: null }),
  }),
});
