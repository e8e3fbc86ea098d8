/**
 * PRODUCER_FENCED is younger than the transactions' APIs (KIP-588): who does not know it is told what it was
 * called before.
 */
import { errorCodes } from '../../protocol/errors.ts';

/** @param firstVersion of the API whose clients know PRODUCER_FENCED */
export function downgradeFencedError(errorCode: number, version: number, firstVersion: number): number {
  const isTooNew = errorCode === errorCodes.PRODUCER_FENCED && version < firstVersion;
  return isTooNew ? errorCodes.INVALID_PRODUCER_EPOCH : errorCode;
}
