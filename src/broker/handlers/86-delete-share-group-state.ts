/** DeleteShareGroupState: a share group has no offset in a partition any more. */
import { deleteShareGroupStateApi } from '../../protocol/messages/deleteShareGroupState.ts';
import { shareStateHandler } from './shareStateHandler.ts';

export const deleteShareGroupState = shareStateHandler({
  api: deleteShareGroupStateApi,
  emptyState: {},
  handle: (shard, id, _request, done) => shard.delete(id, done),
});
