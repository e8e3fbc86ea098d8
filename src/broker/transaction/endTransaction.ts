/**
 * Whether a client may end a transaction, and whether it has done so already and only not heard the answer.
 * Pure.
 */
import { errorCodes } from '../../protocol/errors.ts';
import { isEpochExhausted, type ProducerIdAndEpoch, type TransactionMetadata } from './transaction.ts';

export interface EndTxnRequest extends ProducerIdAndEpoch {
  readonly isCommit: boolean;
  /** Kafka's `transaction.version`, as the request's version shows it. */
  readonly version: number;
}

/** `end`: the transaction is to be ended; else the answer. */
export type EndTxnDecision = 'end' | { readonly errorCode: number };

export function validateEndTxn(transaction: TransactionMetadata, request: EndTxnRequest): EndTxnDecision {
  const isRetry = transaction.version >= 2 && isRetriedRequest(transaction, request);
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
      // Each transaction has its own epoch: with the new one, nothing can be ended yet.
      if (transaction.version >= 2 && !isRetry) return { errorCode: errorCodes.PRODUCER_FENCED };
      const isSameResult = request.isCommit === (transaction.state === 'PrepareCommit');
      return { errorCode: isSameResult ? errorCodes.CONCURRENT_TRANSACTIONS : errorCodes.INVALID_TXN_STATE };
    }
    case 'CompleteCommit':
    case 'CompleteAbort': {
      const isSameResult = request.isCommit === (transaction.state === 'CompleteCommit');
      if (transaction.version >= 2 && !isRetry) return validateEmptyEndTxn(request);
      return { errorCode: isSameResult ? errorCodes.NONE : errorCodes.INVALID_TXN_STATE };
    }
    case 'Empty':
      return validateEmptyEndTxn(request);
  }
}

/**
 * A producer whose first write has failed aborts what the coordinator has never heard of, to get a new epoch.
 */
function validateEmptyEndTxn({ isCommit, version }: EndTxnRequest): EndTxnDecision {
  return version >= 2 && !isCommit ? 'end' : { errorCode: errorCodes.INVALID_TXN_STATE };
}

function isRetriedRequest(transaction: TransactionMetadata, request: EndTxnRequest): boolean {
  if (transaction.state === 'Ongoing' || transaction.state === 'Empty') return false;
  if (transaction.producerId === request.producerId)
    return transaction.producerEpoch === request.producerEpoch + 1;
  return (
    transaction.previousProducerId === request.producerId &&
    transaction.producerEpoch === 0 &&
    isEpochExhausted(request)
  );
}
