/**
 * ReadShareGroupState: a new partition leader reads the state of a share partition. This fences writes from
 * earlier leaders.
 */
import { readShareGroupStateApi } from '../../../formats/protocol/messages/readShareGroupState.ts';
import { shareStateHandler } from './shareStateHandler.ts';

export const readShareGroupState = shareStateHandler({
  api: readShareGroupStateApi,
  emptyState: { stateEpoch: 0, startOffset: 0, stateBatches: [] },
  handle: (shard, id, { leaderEpoch }, done, onState) => shard.read(id, leaderEpoch, done, onState),
});
