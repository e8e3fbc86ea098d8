/**
 * AddPartitionsToTxn: registers the partitions that a transaction will write to. Clients use versions up to
 * v3, with one transaction per request. Partition leaders use v4 and later, with several transactions per
 * request. A leader either adds the partitions or only verifies that they were added (KIP-890).
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { addPartitionsToTxnApi } from '../../../formats/protocol/messages/addPartitionsToTxn.ts';
import type { Decoded, Encodable } from '../../../formats/protocol/schema.ts';
import type { Broker } from '../broker.ts';
import { aclOn, clusterAcl } from '../security/requiredAcls.ts';
import { downgradeFencedError } from '../transaction/fencedError.ts';
import { handler } from './handler.ts';

type TransactionRequest = Decoded<typeof addPartitionsToTxnApi.request>['transactions'][number];
type TopicResults = NonNullable<Encodable<typeof addPartitionsToTxnApi.response>['resultsByTopicV3AndBelow']>;

const producerFencedVersion = 2;
const brokerOnlyVersion = 4;

export const addPartitionsToTxn = handler({
  api: addPartitionsToTxnApi,
  acls: {
    request: ({ v3AndBelowTransactionalId: id }, version) => [
      version < brokerOnlyVersion ? aclOn('transactionalId', 'write', id) : clusterAcl('clusterAction'),
    ],
    items: [
      {
        requestField: 'v3AndBelowTopics',
        responseField: 'resultsByTopicV3AndBelow',
        required: ({ name }) => aclOn('topic', 'write', name),
        allOrNothing: true,
      },
    ],
  },
  handle(broker, request, { apiVersion }, respond) {
    if (apiVersion < brokerOnlyVersion) {
      const transaction = {
        transactionalId: request.v3AndBelowTransactionalId,
        producerId: request.v3AndBelowProducerId,
        producerEpoch: request.v3AndBelowProducerEpoch,
        verifyOnly: false,
        topics: request.v3AndBelowTopics,
      };
      addPartitions(broker, transaction, apiVersion, (resultsByTopicV3AndBelow) =>
        respond({ resultsByTopicV3AndBelow }),
      );
      return;
    }
    const resultsByTransaction: { transactionalId: string; topicResults: TopicResults }[] = [];
    for (const transaction of request.transactions) {
      addPartitions(broker, transaction, apiVersion, (topicResults) => {
        resultsByTransaction.push({ transactionalId: transaction.transactionalId, topicResults });
        if (resultsByTransaction.length === request.transactions.length) respond({ resultsByTransaction });
      });
    }
    if (request.transactions.length === 0) respond({ resultsByTransaction });
  },
  failed: ({ v3AndBelowTopics, transactions }, errorCode, version) =>
    version < brokerOnlyVersion
      ? { resultsByTopicV3AndBelow: buildResults(v3AndBelowTopics, () => errorCode) }
      : {
          errorCode,
          resultsByTransaction: transactions.map(({ transactionalId, topics }) => ({
            transactionalId,
            topicResults: buildResults(topics, () => errorCode),
          })),
        },
});

type GetErrorCode = (name: string, index: number) => number;

function buildResults(topics: TransactionRequest['topics'], getErrorCode: GetErrorCode): TopicResults {
  return topics.map(({ name, partitions }) => ({
    name,
    resultsByPartition: partitions.map((partitionIndex) => ({
      partitionIndex,
      partitionErrorCode: getErrorCode(name, partitionIndex),
    })),
  }));
}

/**
 * Adds all partitions or none. If a partition is unknown, the others fail with OPERATION_NOT_ATTEMPTED, so
 * that the client can retry them.
 */
function addPartitions(
  broker: Broker,
  transaction: TransactionRequest,
  apiVersion: number,
  done: (results: TopicResults) => void,
): void {
  const { transactionalId, topics, verifyOnly } = transaction;
  const results = (getErrorCode: GetErrorCode): TopicResults => buildResults(topics, getErrorCode);
  const { shard, error } = broker.transactions.find(transactionalId);
  if (shard === undefined) {
    done(results(() => error));
    return;
  }
  if (verifyOnly) {
    done(results((name, index) => shard.verify(transactionalId, transaction, name, index)));
    return;
  }
  const exists = (name: string, index: number): boolean =>
    broker.image.topicsByName.get(name)?.partitions[index] !== undefined;
  if (!topics.every(({ name, partitions }) => partitions.every((index) => exists(name, index)))) {
    const { UNKNOWN_TOPIC_OR_PARTITION, OPERATION_NOT_ATTEMPTED } = errorCodes;
    done(
      results((name, index) => (exists(name, index) ? OPERATION_NOT_ATTEMPTED : UNKNOWN_TOPIC_OR_PARTITION)),
    );
    return;
  }
  const added = new Map(topics.map(({ name, partitions }) => [name, new Set(partitions)]));
  const version = apiVersion < brokerOnlyVersion ? 0 : 2;
  shard.addPartitions(transactionalId, transaction, added, version, (errorCode) =>
    done(results(() => downgradeFencedError(errorCode, apiVersion, producerFencedVersion))),
  );
}
