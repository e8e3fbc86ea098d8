/** Maps PRODUCER_FENCED to INVALID_PRODUCER_EPOCH for clients that predate it (KIP-588). */
import { errorCodes } from '../../protocol/errors.ts';

/** @param firstVersion the first version of the API that supports PRODUCER_FENCED */
export function downgradeFencedError(errorCode: number, version: number, firstVersion: number): number {
  const isTooNew = errorCode === errorCodes.PRODUCER_FENCED && version < firstVersion;
  return isTooNew ? errorCodes.INVALID_PRODUCER_EPOCH : errorCode;
}
