/**
 * Replaces PRODUCER_FENCED with INVALID_PRODUCER_EPOCH for old clients that do not support PRODUCER_FENCED
 * (KIP-588).
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';

/** @param firstVersion the first version of the API that supports PRODUCER_FENCED */
export function downgradeFencedError(errorCode: number, version: number, firstVersion: number): number {
  const isTooNew = errorCode === errorCodes.PRODUCER_FENCED && version < firstVersion;
  return isTooNew ? errorCodes.INVALID_PRODUCER_EPOCH : errorCode;
}
