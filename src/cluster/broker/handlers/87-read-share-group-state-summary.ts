/**
 * ReadShareGroupStateSummary: returns the progress of a share partition, which is used to describe the group.
 */
import { readShareGroupStateSummaryApi } from '../../../formats/protocol/messages/readShareGroupStateSummary.ts';
import { shareStateHandler } from './shareStateHandler.ts';

const emptySummary = { stateEpoch: 0, leaderEpoch: 0, startOffset: -1, deliveryCompleteCount: -1 };

export const readShareGroupStateSummary = shareStateHandler({
  api: readShareGroupStateSummaryApi,
  emptyState: emptySummary,
  handle: (shard, id, _request, done, onState) =>
    shard.summary(id, done, (state) => onState(state ?? emptySummary)),
});
