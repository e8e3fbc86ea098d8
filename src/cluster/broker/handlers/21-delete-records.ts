/**
 * DeleteRecords: the leader advances its log start offset, and responds when all live replicas have done the
 * same (KIP-107). An offset of -1 means the high watermark.
 */
import { zeroUuid } from '../../../formats/protocol/bytes.ts';
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { deleteRecordsApi } from '../../../formats/protocol/messages/deleteRecords.ts';
import type { Broker } from '../broker.ts';
import { isInternalTopic } from '../internalTopics.ts';
import type { DelayedOperation } from '../purgatory.ts';
import type { Partition } from '../replica/partition.ts';
import { aclOn } from '../security/requiredAcls.ts';
import { handler } from './handler.ts';
import { findLeaderPartition, findTopic } from './leaderPartition.ts';

/** The current result for one partition of the request. */
interface PartitionStatus {
  readonly partitionIndex: number;
  /** -1 on error. */
  lowWatermark: number;
  errorCode: number;
  /** Set until the log start offset of all replicas has reached `requiredOffset`. */
  pending: { readonly partition: Partition; readonly requiredOffset: number } | undefined;
}

export const deleteRecords = handler({
  api: deleteRecordsApi,
  acls: {
    items: [
      {
        requestField: 'topics',
        responseField: 'topics',
        required: ({ name }) => aclOn('topic', 'delete', name),
      },
    ],
  },
  handle(broker, request, context, respond) {
    const topics = request.topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex, offset }) =>
        deleteBefore(broker, name, partitionIndex, offset),
      ),
    }));
    const statuses = topics.flatMap(({ partitions }) => partitions);
    const sendResponse = (): void =>
      respond({
        topics: topics.map(({ name, partitions }) => ({
          name,
          partitions: partitions.map(({ partitionIndex, lowWatermark, errorCode }) => ({
            partitionIndex,
            lowWatermark,
            errorCode,
          })),
        })),
      });
    const keys = statuses.flatMap(({ pending }) => (pending === undefined ? [] : [pending.partition.key]));
    const deadline = broker.timers.now + request.timeoutMs;
    const operation = delayedDeleteRecords(broker, statuses, sendResponse);
    const cancel = broker.purgatory.tryCompleteElseWatch(operation, keys, deadline);
    context.onClose(cancel);
  },
  failed: (request, errorCode) => ({
    topics: request.topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, lowWatermark: -1, errorCode })),
    })),
  }),
});

function deleteBefore(broker: Broker, name: string, partitionIndex: number, offset: number): PartitionStatus {
  const fail = (errorCode: number): PartitionStatus => ({
    partitionIndex,
    lowWatermark: -1,
    errorCode,
    pending: undefined,
  });
  const topic = findTopic(broker, name, zeroUuid);
  // Clients may not delete records from internal topics. As in Kafka, only the coordinators do that.
  const isProtected = isInternalTopic(name) && topic?.partitions[partitionIndex] !== undefined;
  if (isProtected) return fail(errorCodes.INVALID_TOPIC_EXCEPTION);
  const { partition, error } = findLeaderPartition(broker, topic, zeroUuid, partitionIndex);
  if (partition === undefined) return fail(error);
  const requiredOffset = offset === highWatermarkOffset ? partition.highWatermark : offset;
  const deleteError = partition.deleteRecordsBefore(requiredOffset);
  if (deleteError !== errorCodes.NONE) return fail(deleteError);
  broker.limit.onMessagesRemoved();
  const { lowWatermark } = partition;
  return { partitionIndex, lowWatermark, errorCode: errorCodes.NONE, pending: { partition, requiredOffset } };
}

function delayedDeleteRecords(
  broker: Broker,
  statuses: readonly PartitionStatus[],
  sendResponse: () => void,
): DelayedOperation {
  return {
    tryComplete() {
      for (const status of statuses) updateStatus(broker, status);
      const complete = statuses.every(({ pending }) => pending === undefined);
      if (complete) sendResponse();
      return complete;
    },
    expire() {
      for (const status of statuses) {
        if (status.pending !== undefined) status.errorCode = errorCodes.REQUEST_TIMED_OUT;
      }
      sendResponse();
    },
  };
}

function updateStatus(broker: Broker, status: PartitionStatus): void {
  if (status.pending === undefined) return;
  const { partition, requiredOffset } = status.pending;
  if (partition.role === 'leader') {
    const { lowWatermark } = partition;
    if (lowWatermark < requiredOffset) return;
    status.lowWatermark = lowWatermark;
  } else {
    const hasReplica = broker.replicas.find(partition.topic.id, partition.index) !== undefined;
    status.errorCode = hasReplica ? errorCodes.NOT_LEADER_OR_FOLLOWER : errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
    status.lowWatermark = -1;
  }
  status.pending = undefined;
}

const highWatermarkOffset = -1;
