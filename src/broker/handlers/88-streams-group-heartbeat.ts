/** StreamsGroupHeartbeat: a Kafka Streams thread joins, stays in or leaves its group (KIP-1071). */
import { streamsGroupHeartbeatApi } from '../../protocol/messages/streamsGroupHeartbeat.ts';
import { heartbeatError, heartbeatRefusal } from '../group/streams/heartbeat.ts';
import { namedTopics } from '../group/streams/topology.ts';
import { on } from '../security/needs.ts';
import { groupHandler } from './groupHandler.ts';

export const streamsGroupHeartbeat = groupHandler({
  api: streamsGroupHeartbeatApi,
  needs: {
    whole: ({ groupId, topology }) => [
      on('group', 'read', groupId),
      ...(topology === null ? [] : namedTopics(topology)).map((name) => on('topic', 'describe', name)),
    ],
  },
  validate: (request) => heartbeatRefusal(request),
  handle: (shard, request, context, respond) => shard.streamsHeartbeat(request, context, respond),
  failed: (_request, errorCode) => heartbeatError(errorCode),
});
