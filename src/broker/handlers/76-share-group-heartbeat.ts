/** ShareGroupHeartbeat: a member joins, stays in or leaves a share group (KIP-932). */
import { shareGroupHeartbeatApi } from '../../protocol/messages/shareGroupHeartbeat.ts';
import { shareHeartbeatError } from '../group/share/heartbeat.ts';
import { aclOn } from '../security/requiredAcls.ts';
import { groupHandler } from './groupHandler.ts';

export const shareGroupHeartbeat = groupHandler({
  api: shareGroupHeartbeatApi,
  acls: {
    request: ({ groupId, subscribedTopicNames }) => [
      aclOn('group', 'read', groupId),
      ...(subscribedTopicNames ?? []).map((name) => aclOn('topic', 'describe', name)),
    ],
  },
  handle: (shard, request, context, respond) => shard.shareHeartbeat(request, context, respond),
  failed: (_request, errorCode) => shareHeartbeatError(errorCode),
});
