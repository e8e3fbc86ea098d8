/** Validates an EndTxn request and detects the retry of a request that already succeeded. */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import {
  isEpochExhausted,
  type ProducerIdAndEpoch,
  type TransactionMetadata,
} from './transactionMetadata.ts';

export interface EndTxnRequest extends ProducerIdAndEpoch {
  readonly isCommit: boolean;
  /** Kafka's `transaction.version`, derived from the request version. */
  readonly version: number;
}

/** `end` if the coordinator must end the transaction. Otherwise, the error code to respond with. */
export type EndTxnDecision = 'end' | { readonly errorCode: number };

export function validateEndTxn(transaction: TransactionMetadata, request: EndTxnRequest): EndTxnDecision {
  const isRetry = request.version >= 2 && isRetriedRequest(transaction, request);
  if (transaction.producerId !== request.producerId && !isRetry) {
    return { errorCode: errorCodes.INVALID_PRODUCER_ID_MAPPING };
  }
  if (!isRetry && transaction.producerEpoch !== request.producerEpoch)
    return { errorCode: errorCodes.PRODUCER_FENCED };
  switch (transaction.state) {
    case 'Ongoing':
      return 'end';
    case 'PrepareCommit':
    case 'PrepareAbort': {
      // With transaction version 2, the epoch was already bumped when the transaction entered the prepare
      // state, so a retry has the old epoch. A request with the new epoch is rejected, because no transaction
      // has started in that epoch yet.
      if (request.version >= 2 && !isRetry) return { errorCode: errorCodes.PRODUCER_FENCED };
      const isSameResult = request.isCommit === (transaction.state === 'PrepareCommit');
      return { errorCode: isSameResult ? errorCodes.CONCURRENT_TRANSACTIONS : errorCodes.INVALID_TXN_STATE };
    }
    case 'CompleteCommit':
    case 'CompleteAbort': {
      const isSameResult = request.isCommit === (transaction.state === 'CompleteCommit');
      if (request.version >= 2 && !isRetry) return validateEmptyEndTxn(request);
      return { errorCode: isSameResult ? errorCodes.NONE : errorCodes.INVALID_TXN_STATE };
    }
    case 'Empty':
      return validateEmptyEndTxn(request);
  }
}

/**
 * Validates an EndTxn request when no transaction is ongoing. Only an abort with transaction version 2 is
 * valid. A producer sends such an abort to get a new epoch after its first write failed.
 */
function validateEmptyEndTxn({ isCommit, version }: EndTxnRequest): EndTxnDecision {
  return version >= 2 && !isCommit ? 'end' : { errorCode: errorCodes.INVALID_TXN_STATE };
}

/**
 * Also true for the first request after the coordinator has aborted the transaction at its timeout. The
 * producer's own abort then succeeds, and returns the new epoch.
 */
function isRetriedRequest(transaction: TransactionMetadata, request: EndTxnRequest): boolean {
  if (transaction.state === 'Ongoing' || transaction.state === 'Empty') return false;
  // Before version 2, a transaction ends without an epoch bump. The previous epoch then belongs to a fenced
  // producer, which must not receive the epoch of its successor.
  if (transaction.version < 2) return false;
  if (transaction.producerId === request.producerId)
    return transaction.producerEpoch === request.producerEpoch + 1;
  return (
    transaction.previousProducerId === request.producerId &&
    transaction.producerEpoch === 0 &&
    isEpochExhausted(request)
  );
}
