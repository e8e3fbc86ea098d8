/**
 * ReadShareGroupState: a partition leader reads a share partition's state (KIP-932). The request also fences
 * earlier leaders.
 */
import { api, array, int32, int64, string, struct, uuid } from '../schema.ts';
import { partitionResult, stateBatches } from './shareGroupState.ts';

export const readShareGroupStateApi = api({
  key: 84,
  name: 'ReadShareGroupState',
  versions: [0, 0],
  flexible: 0,
  request: struct({
    groupId: string(),
    topics: array(
      struct({ topicId: uuid(), partitions: array(struct({ partition: int32(), leaderEpoch: int32() })) }),
    ),
  }),
  response: struct({
    results: array(
      struct({
        topicId: uuid(),
        partitions: array(
          struct({ ...partitionResult, stateEpoch: int32(), startOffset: int64(), stateBatches }),
        ),
      }),
    ),
  }),
});
