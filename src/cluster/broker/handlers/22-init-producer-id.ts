/**
 * InitProducerId: allocates an ID for an idempotent producer, or starts a new producer epoch for a
 * transactional ID.
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { initProducerIdApi } from '../../../formats/protocol/messages/initProducerId.ts';
import { aclOn, clusterAcl } from '../security/requiredAcls.ts';
import { downgradeFencedError } from '../transaction/fencedError.ts';
import { handler } from './handler.ts';

const producerFencedVersion = 4;

export const initProducerId = handler({
  api: initProducerIdApi,
  acls: {
    request: ({ transactionalId }) => [
      transactionalId === null
        ? [...clusterAcl('idempotentWrite'), { operation: 'write', type: 'topic', name: undefined }]
        : aclOn('transactionalId', 'write', transactionalId),
    ],
  },
  handle(broker, request, { apiVersion }, respond) {
    const fail = (errorCode: number): void => respond({ errorCode, producerId: -1, producerEpoch: -1 });
    const { transactionalId, transactionTimeoutMs: timeoutMs, producerId, producerEpoch } = request;
    if (transactionalId === null) {
      broker.producerIds.allocate((allocated) => {
        if (allocated === undefined) fail(errorCodes.COORDINATOR_LOAD_IN_PROGRESS);
        else respond({ errorCode: errorCodes.NONE, producerId: allocated, producerEpoch: 0 });
      });
      return;
    }
    // The producer ID and the epoch must be both set or both absent.
    if (transactionalId === '' || (producerId === -1) !== (producerEpoch === -1)) {
      fail(errorCodes.INVALID_REQUEST);
      return;
    }
    const { shard, error } = broker.transactions.find(transactionalId);
    const expected = producerId === -1 ? undefined : { producerId, producerEpoch };
    if (shard === undefined) fail(error);
    else {
      shard.initProducerId({ transactionalId, timeoutMs, expected }, (result) =>
        respond({
          ...result,
          errorCode: downgradeFencedError(result.errorCode, apiVersion, producerFencedVersion),
        }),
      );
    }
  },
  failed: (_request, errorCode) => ({ errorCode, producerId: -1, producerEpoch: -1 }),
});
