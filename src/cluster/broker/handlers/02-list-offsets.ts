/**
 * ListOffsets: finds the offset for a timestamp. Negative timestamps have special meanings:
 *
 * - -1: the end offset that is visible to the caller.
 * - -2: the log start offset.
 * - -3 (v7): the offset of the record with the highest timestamp.
 * - -4 (v8): the earliest local offset. Eddy has no tiered storage, so this is the same as -2.
 * - -5 (v9) and -6 (v11): offsets for tiered storage. No offset is returned.
 *
 * v4 adds leader epochs, and v5 adds OFFSET_NOT_AVAILABLE (KIP-207).
 */
import { zeroUuid } from '../../../formats/protocol/bytes.ts';
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { listOffsetsApi } from '../../../formats/protocol/messages/listOffsets.ts';
import type { Decoded, Encodable } from '../../../formats/protocol/schema.ts';
import type { Broker } from '../broker.ts';
import type { Partition } from '../replica/partition.ts';
import { aclOn } from '../security/requiredAcls.ts';
import { handler } from './handler.ts';
import { findLeaderPartition, findTopic } from './leaderPartition.ts';

type Request = Decoded<typeof listOffsetsApi.request>;
type PartitionRequest = Request['topics'][number]['partitions'][number];
type PartitionResponse = Encodable<typeof listOffsetsApi.response>['topics'][number]['partitions'][number];

const latest = -1;
const earliest = -2;
const maxTimestamp = -3;
const earliestLocal = -4;
const latestTiered = -5;
const earliestPendingUpload = -6;

export const listOffsets = handler({
  api: listOffsetsApi,
  acls: {
    items: [
      {
        requestField: 'topics',
        responseField: 'topics',
        required: ({ name }) => aclOn('topic', 'describe', name),
      },
    ],
  },
  handle(broker, request, context, respond) {
    const topics = request.topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map((partition) =>
        listPartition(broker, request, context.apiVersion, name, partition),
      ),
    }));
    respond({ topics });
  },
  failed: (request, errorCode) => ({
    topics: request.topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, errorCode })),
    })),
  }),
});

function listPartition(
  broker: Broker,
  request: Request,
  apiVersion: number,
  name: string,
  partitionRequest: PartitionRequest,
): PartitionResponse {
  const { partitionIndex, currentLeaderEpoch, timestamp } = partitionRequest;
  const topic = findTopic(broker, name, zeroUuid);
  const lookup = findLeaderPartition(broker, topic, zeroUuid, partitionIndex, currentLeaderEpoch);
  if (lookup.partition === undefined) return { partitionIndex, errorCode: lookup.error };
  const maxOffset = upperBound(lookup.partition, request);
  const isClient = request.replicaId < 0;
  const {
    offset = -1,
    timestamp: foundTimestamp = -1,
    leaderEpoch,
  } = findOffset(lookup.partition, timestamp, maxOffset);
  if (isClient && lookup.partition.isHighWatermarkStale && (timestamp === latest || offset === -1)) {
    const errorCode = apiVersion >= 5 ? errorCodes.OFFSET_NOT_AVAILABLE : errorCodes.LEADER_NOT_AVAILABLE;
    return { partitionIndex, errorCode };
  }
  const response = { partitionIndex, errorCode: errorCodes.NONE, offset, timestamp: foundTimestamp };
  return apiVersion >= 4 ? { ...response, leaderEpoch } : response;
}

function upperBound(partition: Partition, { replicaId, isolationLevel }: Request): number {
  if (replicaId >= 0) return partition.log.logEndOffset;
  return isolationLevel === 1 ? partition.lastStableOffset : partition.highWatermark;
}

function findOffset(
  partition: Partition,
  timestamp: number,
  maxOffset: number,
): Pick<PartitionResponse, 'timestamp' | 'offset' | 'leaderEpoch'> {
  const { log } = partition;
  switch (timestamp) {
    case latest:
      return { offset: maxOffset, leaderEpoch: partition.leaderEpoch };
    case earliest:
    case earliestLocal:
      return { offset: log.logStartOffset, leaderEpoch: log.epochs.epochForOffset(log.logStartOffset) ?? -1 };
    case maxTimestamp:
      return log.maxTimestampOffset(maxOffset) ?? {};
    case latestTiered:
    case earliestPendingUpload:
      return {};
    default:
      return log.offsetForTimestamp(timestamp, maxOffset) ?? {};
  }
}
