/** A resource that names a broker: only that broker knows what holds on it. */
import { errorCodes } from '../../protocol/errors.ts';
import { ApiError } from '../controller/apiError.ts';

/**
 * @param label what Kafka calls the id in this request
 * @param expected what it says that it had expected
 * @throws Refusal when it is not the id of the broker that is asked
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
