/** InitializeShareGroupState: sets or resets the start offset of share partitions (KIP-932). */
import { api, array, int32, int64, string, struct, uuid } from '../schema.ts';
import { changeResults } from './shareGroupState.ts';

export const initializeShareGroupStateApi = api({
  key: 83,
  name: 'InitializeShareGroupState',
  versions: [0, 0],
  flexible: 0,
  request: struct({
    groupId: string(),
    topics: array(
      struct({
        topicId: uuid(),
        // A start offset of -1 lets the partition leader choose it from `share.auto.offset.reset`.
        partitions: array(struct({ partition: int32(), stateEpoch: int32(), startOffset: int64() })),
      }),
    ),
  }),
  response: changeResults,
});
