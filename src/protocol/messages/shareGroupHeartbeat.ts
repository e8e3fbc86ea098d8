/**
 * ShareGroupHeartbeat: join, stay in, and leave a share group (KIP-932). Version 0 was an early one, and is
 * gone.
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
    // From here on, null means: as in the last heartbeat.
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
    // Null when it has not changed.
    assignment: struct(
      { topicPartitions: array(struct({ topicId: uuid(), partitions: array(int32()) })) },
      { nullable: true, default: null },
    ),
  }),
});
