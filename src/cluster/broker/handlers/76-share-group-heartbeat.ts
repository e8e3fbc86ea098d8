/** ShareGroupHeartbeat: a member joins, stays in or leaves a share group (KIP-932). */
import { shareGroupHeartbeatApi } from '../../../formats/protocol/messages/shareGroupHeartbeat.ts';
import { shareHeartbeatError, validateShareHeartbeat } from '../group/share/heartbeat.ts';
import { aclOn } from '../security/requiredAcls.ts';
import { groupHandler } from './groupHandler.ts';
import { handleMemberHeartbeat } from './memberHeartbeat.ts';

export const shareGroupHeartbeat = groupHandler({
  api: shareGroupHeartbeatApi,
  acls: {
    request: ({ groupId, subscribedTopicNames }) => [
      aclOn('group', 'read', groupId),
      ...(subscribedTopicNames ?? []).map((name) => aclOn('topic', 'describe', name)),
    ],
  },
  validate: validateShareHeartbeat,
  handle: (shard, request, context, respond) =>
    handleMemberHeartbeat(shard.fastRejoin, request, context, respond, (done) =>
      shard.shareHeartbeat(request, context, done),
    ),
  failed: (_request, errorCode) => shareHeartbeatError(errorCode),
});
