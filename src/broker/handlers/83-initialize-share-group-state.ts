/** InitializeShareGroupState: a share group begins, or begins anew, to read a partition at an offset. */
import { initializeShareGroupStateApi } from '../../protocol/messages/initializeShareGroupState.ts';
import { shareStateHandler } from './shareStateHandler.ts';

export const initializeShareGroupState = shareStateHandler({
  api: initializeShareGroupStateApi,
  emptyState: {},
  handle: (shard, id, request, done) => shard.initialize(id, request, done),
});
