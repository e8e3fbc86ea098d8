/** DescribeProducers: returns the producer state of a leader or follower replica (KIP-664). */
import { zeroUuid } from '../../protocol/bytes.ts';
import { errorCodes } from '../../protocol/errors.ts';
import { describeProducersApi } from '../../protocol/messages/describeProducers.ts';
import type { Encodable } from '../../protocol/schema.ts';
import type { Broker } from '../broker.ts';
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
      partitions: partitionIndexes.map((partitionIndex) => ({
        partitionIndex,
        errorCode,
        activeProducers: [],
      })),
    })),
  }),
});

function describe(broker: Broker, name: string, partitionIndex: number): PartitionResponse {
  const fail = (errorCode: number): PartitionResponse => ({ partitionIndex, errorCode, activeProducers: [] });
  const topic = findTopic(broker, name, zeroUuid);
  if (topic?.partitions[partitionIndex] === undefined) return fail(errorCodes.UNKNOWN_TOPIC_OR_PARTITION);
  const partition = broker.replicas.find(topic.id, partitionIndex);
  if (partition === undefined) return fail(errorCodes.NOT_LEADER_OR_FOLLOWER);
  const activeProducers = partition.log.producers
    .activeProducers()
    .map(({ currentTransactionFirstOffset, ...producer }) => ({
      ...producer,
      currentTxnStartOffset: currentTransactionFirstOffset,
    }));
  return { partitionIndex, errorCode: errorCodes.NONE, activeProducers };
}
