/**
 * EndTxn: commits or aborts a transaction. From v5, the response contains the producer ID and epoch for the
 * next transaction (KIP-890).
 */
import { endTxnApi } from '../../../formats/protocol/messages/endTxn.ts';
import { aclOn } from '../security/requiredAcls.ts';
import { downgradeFencedError } from '../transaction/fencedError.ts';
import { handler } from './handler.ts';

const producerFencedVersion = 2;
const epochBumpVersion = 5;

export const endTxn = handler({
  api: endTxnApi,
  acls: { request: ({ transactionalId }) => [aclOn('transactionalId', 'write', transactionalId)] },
  handle(broker, request, { apiVersion }, respond) {
    const { transactionalId, producerId, producerEpoch, committed: isCommit } = request;
    const { shard, error } = broker.transactions.find(transactionalId);
    const version = apiVersion >= epochBumpVersion ? 2 : 0;
    if (shard === undefined) respond({ errorCode: error });
    else {
      shard.end(transactionalId, { producerId, producerEpoch, isCommit, version }, (result) =>
        respond({
          ...result,
          errorCode: downgradeFencedError(result.errorCode, apiVersion, producerFencedVersion),
        }),
      );
    }
  },
  failed: (_request, errorCode) => ({ errorCode }),
});
