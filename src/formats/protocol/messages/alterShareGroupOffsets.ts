/** AlterShareGroupOffsets: sets the start offsets of an empty share group (KIP-932). */
import { api, array, int16, int32, int64, string, struct, uuid } from '../schema.ts';

export const alterShareGroupOffsetsApi = api({
  key: 91,
  name: 'AlterShareGroupOffsets',
  versions: [0, 0],
  flexible: 0,
  request: struct({
    groupId: string(),
    topics: array(
      struct({
        topicName: string({ mapKey: true }),
        partitions: array(struct({ partitionIndex: int32(), startOffset: int64() })),
      }),
    ),
  }),
  response: struct({
    throttleTimeMs: int32({ default: 0 }),
    errorCode: int16(),
    errorMessage: string({ nullable: true, default: null }),
    responses: array(
      struct({
        topicName: string({ mapKey: true }),
        topicId: uuid(),
        partitions: array(
          struct({
            partitionIndex: int32(),
            errorCode: int16(),
            errorMessage: string({ nullable: true, default: null }),
          }),
        ),
      }),
    ),
  }),
});
