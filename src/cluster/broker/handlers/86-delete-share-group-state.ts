/** DeleteShareGroupState: deletes the state of a share partition. */
import { deleteShareGroupStateApi } from '../../../formats/protocol/messages/deleteShareGroupState.ts';
import { shareStateHandler } from './shareStateHandler.ts';

export const deleteShareGroupState = shareStateHandler({
  api: deleteShareGroupStateApi,
  emptyState: {},
  handle: (shard, id, _request, done) => shard.delete(id, done),
});
