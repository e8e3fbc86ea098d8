/**
 * What a drill may be: it may come from a webview or a command line, so nothing of it is taken for granted.
 */
import { type Fault, faultableApis, supportsErrorFault } from '../broker/requestFaults.ts';
import { errorCodes } from '../protocol/errors.ts';

/** A request between nodes is given up within seconds: longer delays only look like isolation. */
const longestDelayMs = 60_000;
const mostTimes = 1_000_000;

/** @throws RangeError unless it is a delay in milliseconds that makes sense */
export function checkDelay(delayMs: number): void {
  if (!Number.isInteger(delayMs) || delayMs < 1 || delayMs > longestDelayMs) {
    throw new RangeError(`The delay must be a whole number from 1 to ${longestDelayMs} ms.`);
  }
}

/** @throws RangeError for a fault that cannot be injected, with what can be */
export function checkFault({ api, effect, times }: Fault): void {
  if (!faultableApis.includes(api)) {
    throw new RangeError(`Faults are not supported for ${api}. Use one of: ${faultableApis.join(', ')}.`);
  }
  if (times !== undefined && (!Number.isInteger(times) || times < 1 || times > mostTimes)) {
    throw new RangeError(`The number of requests must be from 1 to ${mostTimes}.`);
  }
  if (effect.kind === 'delay') checkDelay(effect.delayMs);
  if (effect.kind !== 'error') return;
  if (!supportsErrorFault(api)) {
    throw new RangeError(`${api} responses cannot return an error. Use cut, lost-answer, or delay.`);
  }
  if (effect.error === 'NONE' || !Object.hasOwn(errorCodes, effect.error)) {
    throw new RangeError(`Unknown Kafka error: ${effect.error}.`);
  }
}
