/** Validates faults, which are untrusted input from a webview or the command line. */
import { type Fault, faultableApis, supportsErrorFault } from '../broker/requestFaults.ts';
import { errorCodes } from '../protocol/errors.ts';

/**
 * Requests between brokers time out within seconds, so a longer delay has the same effect as isolating the
 * broker.
 */
const maxDelayMs = 60_000;
const maxTimes = 1_000_000;

/** @throws RangeError if the delay is not a whole number in the allowed range */
export function validateDelay(delayMs: number): void {
  if (!Number.isInteger(delayMs) || delayMs < 1 || delayMs > maxDelayMs) {
    throw new RangeError(`The delay must be a whole number from 1 to ${maxDelayMs} ms.`);
  }
}

/** @throws RangeError if the fault is not supported; the message lists the alternatives */
export function validateFault({ api, effect, times }: Fault): void {
  if (!faultableApis.includes(api)) {
    throw new RangeError(`Faults are not supported for ${api}. Use one of: ${faultableApis.join(', ')}.`);
  }
  if (times !== undefined && (!Number.isInteger(times) || times < 1 || times > maxTimes)) {
    throw new RangeError(`The number of requests must be from 1 to ${maxTimes}.`);
  }
  if (effect.kind === 'delay') validateDelay(effect.delayMs);
  if (effect.kind !== 'error') return;
  if (!supportsErrorFault(api)) {
    throw new RangeError(`${api} responses cannot return an error. Use disconnect, drop-response, or delay.`);
  }
  if (effect.error === 'NONE' || !Object.hasOwn(errorCodes, effect.error)) {
    throw new RangeError(`Unknown Kafka error: ${effect.error}.`);
  }
}
