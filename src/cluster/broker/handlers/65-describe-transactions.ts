/** DescribeTransactions: returns the current transaction state of transactional IDs (KIP-664). */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { describeTransactionsApi } from '../../../formats/protocol/messages/describeTransactions.ts';
import type { Encodable } from '../../../formats/protocol/schema.ts';
import type { Broker } from '../broker.ts';
import { aclOn } from '../security/requiredAcls.ts';
import { handler } from './handler.ts';

type State = Encodable<typeof describeTransactionsApi.response>['transactionStates'][number];

export const describeTransactions = handler({
  api: describeTransactionsApi,
  acls: {
    items: [
      {
        requestField: 'transactionalIds',
        responseField: 'transactionStates',
        required: (id) => aclOn('transactionalId', 'describe', id),
      },
    ],
    filterResponse: (response, permissions) => ({
      ...response,
      transactionStates: response.transactionStates.map((state) => ({
        ...state,
        topics: state.topics.filter(({ topic }) => permissions.allows('describe', 'topic', topic)),
      })),
    }),
  },
  handle(broker, request, _context, respond) {
    respond({ transactionStates: request.transactionalIds.map((id) => describe(broker, id)) });
  },
  failed: ({ transactionalIds }, errorCode) => ({
    transactionStates: transactionalIds.map((id) => failedState(id, errorCode)),
  }),
});

function describe(broker: Broker, transactionalId: string): State {
  const fail = (errorCode: number): State => failedState(transactionalId, errorCode);
  if (transactionalId === '') return fail(errorCodes.INVALID_REQUEST);
  const { shard, error } = broker.transactions.find(transactionalId);
  if (shard === undefined) return fail(error);
  const transaction = shard.transaction(transactionalId);
  if (transaction === undefined) return fail(errorCodes.TRANSACTIONAL_ID_NOT_FOUND);
  return {
    errorCode: errorCodes.NONE,
    transactionalId,
    transactionState: transaction.state,
    transactionTimeoutMs: transaction.timeoutMs,
    transactionStartTimeMs: transaction.startedAt,
    producerId: transaction.producerId,
    producerEpoch: transaction.producerEpoch,
    topics: [...transaction.partitions].map(([topic, partitions]) => ({
      topic,
      partitions: [...partitions],
    })),
  };
}

function failedState(transactionalId: string, errorCode: number): State {
  return {
    errorCode,
    transactionalId,
    transactionState: '',
    transactionTimeoutMs: 0,
    transactionStartTimeMs: 0,
    producerId: 0,
    producerEpoch: 0,
    topics: [],
  };
}
