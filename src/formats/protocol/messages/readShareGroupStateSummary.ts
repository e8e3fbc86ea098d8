/**
 * ReadShareGroupStateSummary: returns a share partition's state without its batches (KIP-932). v1 adds the
 * number of completed records.
 */
import { api, array, int32, int64, string, struct, uuid } from '../schema.ts';
import { partitionResult } from './shareGroupState.ts';

export const readShareGroupStateSummaryApi = api({
  key: 87,
  name: 'ReadShareGroupStateSummary',
  versions: [0, 1],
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
          struct({
            ...partitionResult,
            stateEpoch: int32(),
            leaderEpoch: int32(),
            startOffset: int64(),
            deliveryCompleteCount: int32({ since: 1, default: -1, ignorable: true }),
          }),
        ),
      }),
    ),
  }),
});
