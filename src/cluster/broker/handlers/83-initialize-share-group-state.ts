/** InitializeShareGroupState: sets or resets the start offset of a share partition. */
import { initializeShareGroupStateApi } from '../../../formats/protocol/messages/initializeShareGroupState.ts';
import { shareStateHandler } from './shareStateHandler.ts';

export const initializeShareGroupState = shareStateHandler({
  api: initializeShareGroupStateApi,
  emptyState: {},
  handle: (shard, id, request, done) => shard.initialize(id, request, done),
});
