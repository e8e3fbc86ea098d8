/** DeleteShareGroupOffsets: deletes an empty share group's offsets for topics (KIP-932). */
import { api, array, int16, int32, string, struct, uuid } from '../schema.ts';

export const deleteShareGroupOffsetsApi = api({
  key: 92,
  name: 'DeleteShareGroupOffsets',
  versions: [0, 0],
  flexible: 0,
  request: struct({ groupId: string(), topics: array(struct({ topicName: string() })) }),
  response: struct({
    throttleTimeMs: int32({ default: 0 }),
    errorCode: int16(),
    errorMessage: string({ nullable: true, default: null }),
    responses: array(
      struct({
        topicName: string(),
        topicId: uuid(),
        errorCode: int16(),
        errorMessage: string({ nullable: true, default: null }),
      }),
    ),
  }),
});
