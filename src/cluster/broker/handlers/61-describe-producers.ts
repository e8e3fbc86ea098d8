/** DescribeProducers: returns the producer state of a leader or follower replica (KIP-664). */
import { zeroUuid } from '../../../formats/protocol/bytes.ts';
import { errorCodes, getErrorMessage } from '../../../formats/protocol/errors.ts';
import { describeProducersApi } from '../../../formats/protocol/messages/describeProducers.ts';
import type { Encodable } from '../../../formats/protocol/schema.ts';
import type { Broker } from '../broker.ts';
import { validateTopicName } from '../controller/topicName.ts';
import { aclOn } from '../security/requiredAcls.ts';
import { handler } from './handler.ts';
import { findTopic } from './leaderPartition.ts';

type Topic = Encodable<typeof describeProducersApi.response>['topics'][number];
type PartitionResponse = Topic['partitions'][number];

export const describeProducers = handler({
  api: describeProducersApi,
  acls: {
    items: [
      {
        requestField: 'topics',
        responseField: 'topics',
        required: ({ name }) => aclOn('topic', 'read', name),
      },
    ],
  },
  handle(broker, request, _context, respond) {
    respond({
      topics: request.topics.map(({ name, partitionIndexes }) => ({
        name,
        partitions: partitionIndexes.map((index) => describe(broker, name, index)),
      })),
    });
  },
  failed: (request, errorCode) => ({
    topics: request.topics.map(({ name, partitionIndexes }) => ({
      name,
      partitions: partitionIndexes.map((index) =>
        failedPartition(index, errorCode, getErrorMessage(errorCode)),
      ),
    })),
  }),
});

function failedPartition(
  partitionIndex: number,
  errorCode: number,
  errorMessage: string | null,
): PartitionResponse {
  return { partitionIndex, errorCode, errorMessage, activeProducers: [] };
}

function describe(broker: Broker, name: string, partitionIndex: number): PartitionResponse {
  const nameError = validateTopicName(name);
  if (nameError !== undefined)
    return failedPartition(partitionIndex, errorCodes.INVALID_TOPIC_EXCEPTION, nameError);
  const fail = (errorCode: number): PartitionResponse =>
    failedPartition(partitionIndex, errorCode, getErrorMessage(errorCode));
  const topic = findTopic(broker, name, zeroUuid);
  if (topic?.partitions[partitionIndex] === undefined) return fail(errorCodes.UNKNOWN_TOPIC_OR_PARTITION);
  const partition = broker.replicas.find(topic.id, partitionIndex);
  if (partition === undefined) return fail(errorCodes.NOT_LEADER_OR_FOLLOWER);
  const activeProducers = partition.log.producers.activeProducers().map((producer) => ({
    producerId: producer.producerId,
    producerEpoch: producer.producerEpoch,
    lastSequence: producer.lastSequence,
    lastTimestamp: producer.lastTimestamp,
    coordinatorEpoch: producer.coordinatorEpoch,
    currentTxnStartOffset: producer.currentTransactionFirstOffset,
  }));
  return { partitionIndex, errorCode: errorCodes.NONE, activeProducers };
}
