/** Validates the name of a broker config resource. A broker can only describe or alter its own configs. */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { ApiError } from '../controller/apiError.ts';

/**
 * @param label Kafka's term for the ID in the error message
 * @param expected the expected value, as worded in the error message
 * @throws ApiError if `name` is not the ID of this broker
 */
export function checkBrokerId(name: string, nodeId: number, label: string, expected: string): void {
  if (!/^[+-]?\d+$/.test(name)) {
    throw new ApiError(errorCodes.INVALID_REQUEST, `${label} must be an integer, but it is: ${name}`);
  }
  if (Number(name) !== nodeId) {
    const message = `Unexpected broker id, expected ${expected} but received ${name}`;
    throw new ApiError(errorCodes.INVALID_REQUEST, message);
  }
}
