/**
 * ShareGroupHeartbeat: joins, stays in or leaves a share group (KIP-932). The early access version 0 was
 * removed.
 */
import { api, array, int16, int32, string, struct, uuid } from '../schema.ts';

export const shareGroupHeartbeatApi = api({
  key: 76,
  name: 'ShareGroupHeartbeat',
  versions: [1, 1],
  flexible: 0,
  request: struct({
    groupId: string(),
    memberId: string(),
    // 0 joins, -1 leaves.
    memberEpoch: int32(),
    // In the following fields, null means unchanged since the last heartbeat.
    rackId: string({ nullable: true, default: null }),
    subscribedTopicNames: array(string(), { nullable: true, default: null }),
  }),
  response: struct({
    throttleTimeMs: int32({ default: 0 }),
    errorCode: int16(),
    errorMessage: string({ nullable: true, default: null }),
    memberId: string({ nullable: true, default: null }),
    memberEpoch: int32(),
    heartbeatIntervalMs: int32(),
    // Null if unchanged.
    assignment: struct(
      { topicPartitions: array(struct({ topicId: uuid(), partitions: array(int32()) })) },
      { nullable: true, default: null },
    ),
  }),
});
