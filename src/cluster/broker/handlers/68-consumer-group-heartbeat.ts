/**
 * ConsumerGroupHeartbeat: a member joins, stays in or leaves a group that uses the consumer protocol
 * (KIP-848).
 */
import { consumerGroupHeartbeatApi } from '../../../formats/protocol/messages/consumerGroupHeartbeat.ts';
import { consumerHeartbeatError, validateConsumerHeartbeat } from '../group/consumer/heartbeat.ts';
import { readConsumerAssignors } from '../groupCoordinator.ts';
import { aclOn } from '../security/requiredAcls.ts';
import { groupHandler } from './groupHandler.ts';
import { handleMemberHeartbeat } from './memberHeartbeat.ts';

export const consumerGroupHeartbeat = groupHandler({
  api: consumerGroupHeartbeatApi,
  acls: {
    request: ({ groupId, subscribedTopicNames }) => [
      aclOn('group', 'read', groupId),
      ...(subscribedTopicNames ?? []).map((name) => aclOn('topic', 'describe', name)),
    ],
  },
  validate: (request, { apiVersion }, { configs }) =>
    validateConsumerHeartbeat(request, apiVersion, readConsumerAssignors(configs)),
  handle: (shard, request, context, respond) =>
    handleMemberHeartbeat(shard.fastRejoin, request, context, respond, (done) =>
      shard.consumerHeartbeat(request, context, done),
    ),
  failed: (_request, errorCode) => consumerHeartbeatError(errorCode),
});
