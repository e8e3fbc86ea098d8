/**
 * WriteShareGroupState: a partition leader persists delivery states (KIP-932). v1 adds the number of
 * completed records (KIP-1226).
 */
import { api, array, int32, int64, string, struct, uuid } from '../schema.ts';
import { changeResults, stateBatches } from './shareGroupState.ts';

export const writeShareGroupStateApi = api({
  key: 85,
  name: 'WriteShareGroupState',
  versions: [0, 1],
  flexible: 0,
  request: struct({
    groupId: string(),
    topics: array(
      struct({
        topicId: uuid(),
        partitions: array(
          struct({
            partition: int32(),
            stateEpoch: int32(),
            leaderEpoch: int32(),
            startOffset: int64(),
            deliveryCompleteCount: int32({ since: 1, default: -1, ignorable: true }),
            stateBatches,
          }),
        ),
      }),
    ),
  }),
  response: changeResults,
});
