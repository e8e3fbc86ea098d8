/** SyncGroup: the group leader submits the assignment, and each member receives its part. */
import { syncGroupApi } from '../../../formats/protocol/messages/syncGroup.ts';
import { syncGroupError } from '../group/errorResponses.ts';
import { groupHandler } from './groupHandler.ts';

export const syncGroup = groupHandler({
  api: syncGroupApi,
  handle: (shard, request, context, respond) => {
    shard.fastRejoin?.track(request, context);
    shard.syncGroup(request, context, respond);
  },
  failed: (_request, errorCode) => syncGroupError(errorCode),
});
