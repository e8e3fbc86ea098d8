/**
 * DescribeShareGroupOffsets: returns the start offsets of share groups (KIP-932). v1 adds the lag (KIP-1226).
 */
import { api, array, int16, int32, int64, string, struct, uuid } from '../schema.ts';

export const describeShareGroupOffsetsApi = api({
  key: 90,
  name: 'DescribeShareGroupOffsets',
  versions: [0, 1],
  flexible: 0,
  request: struct({
    groups: array(
      struct({
        groupId: string(),
        // Null selects all topics of the group.
        topics: array(struct({ topicName: string(), partitions: array(int32()) }), { nullable: true }),
      }),
    ),
  }),
  response: struct({
    throttleTimeMs: int32({ default: 0 }),
    groups: array(
      struct({
        groupId: string(),
        topics: array(
          struct({
            topicName: string(),
            topicId: uuid(),
            partitions: array(
              struct({
                partitionIndex: int32(),
                startOffset: int64(),
                leaderEpoch: int32(),
                lag: int64({ since: 1, default: -1, ignorable: true }),
                errorCode: int16(),
                errorMessage: string({ nullable: true, default: null }),
              }),
            ),
          }),
        ),
        errorCode: int16(),
        errorMessage: string({ nullable: true, default: null }),
      }),
    ),
  }),
});
