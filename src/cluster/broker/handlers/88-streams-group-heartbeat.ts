/** StreamsGroupHeartbeat: a Kafka Streams thread joins, stays in or leaves its group (KIP-1071). */
import { streamsGroupHeartbeatApi } from '../../../formats/protocol/messages/streamsGroupHeartbeat.ts';
import { streamsHeartbeatError, validateStreamsHeartbeat } from '../group/streams/heartbeat.ts';
import { topologyTopicNames } from '../group/streams/topology.ts';
import { aclOn } from '../security/requiredAcls.ts';
import { groupHandler } from './groupHandler.ts';
import { handleMemberHeartbeat } from './memberHeartbeat.ts';

export const streamsGroupHeartbeat = groupHandler({
  api: streamsGroupHeartbeatApi,
  acls: {
    request: ({ groupId, topology }) => [
      aclOn('group', 'read', groupId),
      ...(topology === null ? [] : topologyTopicNames(topology)).map((name) =>
        aclOn('topic', 'describe', name),
      ),
    ],
  },
  validate: (request) => validateStreamsHeartbeat(request),
  handle: (shard, request, context, respond) =>
    handleMemberHeartbeat(shard.fastRejoin, request, context, respond, (done) =>
      shard.streamsHeartbeat(request, context, done),
    ),
  failed: (_request, errorCode) => streamsHeartbeatError(errorCode),
});
