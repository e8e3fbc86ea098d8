/**
 * Whether a client may end a transaction, and whether it has done so already and only not heard the answer.
 * Pure.
 */
import { errorCodes } from '../../protocol/errors.ts';
import { isExhausted, type Producer, type Transaction } from './transaction.ts';

export interface End extends Producer {
  readonly isCommit: boolean;
  /** Kafka's `transaction.version`, as the request's version shows it. */
  readonly version: number;
}

/** `end`: the transaction is to be ended; else the answer. */
export type EndVerdict = 'end' | { readonly answer: number };

export function judgeEnd(known: Transaction, end: End): EndVerdict {
  const isRetry = known.version >= 2 && isAskedAgain(known, end);
  if (known.producerId !== end.producerId && !isRetry) {
    return { answer: errorCodes.INVALID_PRODUCER_ID_MAPPING };
  }
  if (!isRetry && known.producerEpoch !== end.producerEpoch) return { answer: errorCodes.PRODUCER_FENCED };
  switch (known.state) {
    case 'Ongoing':
      return 'end';
    case 'PrepareCommit':
    case 'PrepareAbort': {
      // Each transaction has its own epoch: with the new one, nothing can be ended yet.
      if (known.version >= 2 && !isRetry) return { answer: errorCodes.PRODUCER_FENCED };
      const isSame = end.isCommit === (known.state === 'PrepareCommit');
      return { answer: isSame ? errorCodes.CONCURRENT_TRANSACTIONS : errorCodes.INVALID_TXN_STATE };
    }
    case 'CompleteCommit':
    case 'CompleteAbort': {
      const isSame = end.isCommit === (known.state === 'CompleteCommit');
      if (known.version >= 2 && !isRetry) return judgeEmptyEnd(end);
      return { answer: isSame ? errorCodes.NONE : errorCodes.INVALID_TXN_STATE };
    }
    case 'Empty':
      return judgeEmptyEnd(end);
  }
}

/**
 * A producer whose first write has failed aborts what the coordinator has never heard of, to get a new epoch.
 */
function judgeEmptyEnd({ isCommit, version }: End): EndVerdict {
  return version >= 2 && !isCommit ? 'end' : { answer: errorCodes.INVALID_TXN_STATE };
}

function isAskedAgain(known: Transaction, end: End): boolean {
  if (known.state === 'Ongoing' || known.state === 'Empty') return false;
  if (known.producerId === end.producerId) return known.producerEpoch === end.producerEpoch + 1;
  return known.previousProducerId === end.producerId && known.producerEpoch === 0 && isExhausted(end);
}
