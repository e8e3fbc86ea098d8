/** ReadShareGroupStateSummary: how far a share group is in a partition, for whoever describes the group. */
import { readShareGroupStateSummaryApi } from '../../protocol/messages/readShareGroupStateSummary.ts';
import { shareStateHandler } from './shareStateHandler.ts';

const emptySummary = { stateEpoch: 0, leaderEpoch: 0, startOffset: -1, deliveryCompleteCount: -1 };

export const readShareGroupStateSummary = shareStateHandler({
  api: readShareGroupStateSummaryApi,
  emptyState: emptySummary,
  handle: (shard, id, _request, done, onState) =>
    shard.summary(id, done, (state) => onState(state ?? emptySummary)),
});
