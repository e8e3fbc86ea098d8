/** WriteShareGroupState: the leader of a partition keeps what became of records that a share group reads. */
import { writeShareGroupStateApi } from '../../protocol/messages/writeShareGroupState.ts';
import { shareStateHandler } from './shareStateHandler.ts';

export const writeShareGroupState = shareStateHandler({
  api: writeShareGroupStateApi,
  emptyState: {},
  handle: (shard, id, request, done) => shard.write(id, request, done),
});
