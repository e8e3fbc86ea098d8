/**
 * What a drill may be: it may come from a webview or a command line, so nothing of it is taken for granted.
 */
import { type Fault, faultableApis, supportsErrorFault } from '../broker/requestFaults.ts';
import { errorCodes } from '../protocol/errors.ts';

/** A request between nodes is given up within seconds: longer delays only look like isolation. */
const maxDelayMs = 60_000;
const maxTimes = 1_000_000;

/** @throws RangeError unless it is a delay in milliseconds that makes sense */
export function validateDelay(delayMs: number): void {
  if (!Number.isInteger(delayMs) || delayMs < 1 || delayMs > maxDelayMs) {
    throw new RangeError(`The delay must be a whole number from 1 to ${maxDelayMs} ms.`);
  }
}

/** @throws RangeError for a fault that cannot be injected, with what can be */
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
    throw new RangeError(`${api} responses cannot return an error. Use cut, lost-answer, or delay.`);
  }
  if (effect.error === 'NONE' || !Object.hasOwn(errorCodes, effect.error)) {
    throw new RangeError(`Unknown Kafka error: ${effect.error}.`);
  }
}
