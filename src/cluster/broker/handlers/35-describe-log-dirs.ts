/**
 * DescribeLogDirs: returns the sizes of this node's logs. Each node has one log directory. The reported
 * capacity of the directory (KIP-827) is the sum of the limits that all nodes share. Its usable space ends
 * where the cluster is full.
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { describeLogDirsApi } from '../../../formats/protocol/messages/describeLogDirs.ts';
import type { Encodable } from '../../../formats/protocol/schema.ts';
import type { Broker } from '../broker.ts';
import type { Partition } from '../replica/partition.ts';
import { clusterAcl } from '../security/requiredAcls.ts';
import { handler } from './handler.ts';

type Directory = Encodable<typeof describeLogDirsApi.response>['results'][number];

export const describeLogDirs = handler({
  api: describeLogDirsApi,
  acls: { request: () => [clusterAcl('describe')] },
  handle(broker, request, _context, respond) {
    const requested =
      request.topics === null
        ? undefined
        : new Set(
            request.topics.flatMap(({ topic, partitions }) => partitions.map((index) => `${topic}-${index}`)),
          );
    const partitions = [...broker.replicas.all()].filter(
      ({ topic, index }) => requested === undefined || requested.has(`${topic.name}-${index}`),
    );
    respond({ errorCode: errorCodes.NONE, results: [describeDirectory(broker, partitions)] });
  },
  failed: (_request, errorCode) => ({ errorCode, results: [] }),
});

function describeDirectory(broker: Broker, partitions: readonly Partition[]): Directory {
  const usableBytes = broker.limit.getRoomBytes();
  const limitBytes = broker.limit.capacityBytes;
  const isLimited = limitBytes < Number.POSITIVE_INFINITY;
  const byTopic = Map.groupBy(partitions, ({ topic }) => topic.name);
  return {
    errorCode: errorCodes.NONE,
    logDir: broker.logDir,
    topics: Array.from(byTopic, ([name, replicas]) => ({
      name,
      partitions: replicas.map(({ index, log, highWatermark }) => ({
        partitionIndex: index,
        partitionSize: log.sizeBytes,
        offsetLag: Math.max(0, highWatermark - log.logEndOffset),
        isFutureKey: false,
      })),
    })),
    totalBytes: isLimited ? limitBytes : -1,
    usableBytes: isLimited ? usableBytes : -1,
  };
}
