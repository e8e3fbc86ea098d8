/** WriteShareGroupState: a partition leader stores the delivery state of a share partition. */
import { writeShareGroupStateApi } from '../../../formats/protocol/messages/writeShareGroupState.ts';
import { shareStateHandler } from './shareStateHandler.ts';

export const writeShareGroupState = shareStateHandler({
  api: writeShareGroupStateApi,
  emptyState: {},
  handle: (shard, id, request, done) => shard.write(id, request, done),
});
