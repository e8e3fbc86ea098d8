/**
 * AlterReplicaLogDirs: a broker has only one log directory, so the only valid target is the replica's current
 * directory (KIP-113).
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { alterReplicaLogDirsApi } from '../../../formats/protocol/messages/alterReplicaLogDirs.ts';
import type { Decoded, Encodable } from '../../../formats/protocol/schema.ts';
import type { Broker } from '../broker.ts';
import { clusterAcl } from '../security/requiredAcls.ts';
import { handler } from './handler.ts';

type Request = Decoded<typeof alterReplicaLogDirsApi.request>;
type Response = Encodable<typeof alterReplicaLogDirsApi.response>;

export const alterReplicaLogDirs = handler({
  api: alterReplicaLogDirsApi,
  acls: { request: () => [clusterAcl('alter')] },
  handle(broker, request, _context, respond) {
    respond(buildResponse(request, (path, name, index) => validateMove(broker, path, name, index)));
  },
  failed: (request, errorCode) => buildResponse(request, () => errorCode),
});

function validateMove(
  { image, logDir, replicas }: Broker,
  path: string,
  name: string,
  index: number,
): number {
  if (path !== logDir) return errorCodes.LOG_DIR_NOT_FOUND;
  const topic = image.topicsByName.get(name);
  const replica = topic && replicas.find(topic.id, index);
  return replica === undefined ? errorCodes.UNKNOWN_TOPIC_OR_PARTITION : errorCodes.NONE;
}

/** Groups the results by topic. If a partition is listed for two directories, the last one wins. */
function buildResponse(
  { dirs }: Request,
  getErrorCode: (path: string, topic: string, partition: number) => number,
): Response {
  const topics = new Map<string, Map<number, number>>();
  for (const { path, topics: topicsToMove } of dirs) {
    for (const { name, partitions } of topicsToMove) {
      const errors = topics.get(name) ?? new Map<number, number>();
      for (const index of partitions) errors.set(index, getErrorCode(path, name, index));
      topics.set(name, errors);
    }
  }
  const results = Array.from(topics, ([topicName, errors]) => ({
    topicName,
    partitions: Array.from(errors, ([partitionIndex, errorCode]) => ({ partitionIndex, errorCode })),
  }));
  return { results };
}
