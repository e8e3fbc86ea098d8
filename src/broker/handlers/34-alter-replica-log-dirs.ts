/**
 * AlterReplicaLogDirs: a broker has one log directory here, so that a replica can only be moved to where it
 * is (KIP-113).
 */
import { errorCodes } from '../../protocol/errors.ts';
import { alterReplicaLogDirsApi } from '../../protocol/messages/alterReplicaLogDirs.ts';
import type { Decoded, Encodable } from '../../protocol/schema.ts';
import type { Broker } from '../broker.ts';
import { onCluster } from '../security/needs.ts';
import { handler } from './handler.ts';

type Request = Decoded<typeof alterReplicaLogDirsApi.request>;
type Response = Encodable<typeof alterReplicaLogDirsApi.response>;

export const alterReplicaLogDirs = handler({
  api: alterReplicaLogDirsApi,
  acls: { whole: () => [onCluster('alter')] },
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

/** By topic; of a partition that is to go to two directories the last counts. */
function buildResponse(
  { dirs }: Request,
  getErrorCode: (path: string, topic: string, partition: number) => number,
): Response {
  const topics = new Map<string, Map<number, number>>();
  for (const { path, topics: moved } of dirs) {
    for (const { name, partitions } of moved) {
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
