/** Heartbeat: keeps a group member's session alive and notifies it of a rebalance. */
import { heartbeatApi } from '../../../formats/protocol/messages/heartbeat.ts';
import { heartbeatResponse } from '../group/errorResponses.ts';
import { groupHandler } from './groupHandler.ts';

export const heartbeat = groupHandler({
  api: heartbeatApi,
  handle: (shard, request, context, respond) => {
    shard.fastRejoin?.track(request, context);
    shard.heartbeat(request, respond);
  },
  failed: (_request, errorCode) => heartbeatResponse(errorCode),
});
