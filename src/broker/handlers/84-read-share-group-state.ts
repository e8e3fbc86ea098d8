/**
 * ReadShareGroupState: who leads a partition from now on asks how far a share group is; leaders before may
 * write no more.
 */
import { readShareGroupStateApi } from '../../protocol/messages/readShareGroupState.ts';
import { shareStateHandler } from './shareStateHandler.ts';

export const readShareGroupState = shareStateHandler({
  api: readShareGroupStateApi,
  emptyState: { stateEpoch: 0, startOffset: 0, stateBatches: [] },
  handle: (shard, id, { leaderEpoch }, done, onState) => shard.read(id, leaderEpoch, done, onState),
});
