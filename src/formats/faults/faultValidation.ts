/** Validates faults, which are untrusted input from the command line, a file or the network. */

import { errorCodes } from '../protocol/errors.ts';
import { apisByScope, type Fault, type FaultScope, faultableApis, supportsErrorFault } from './fault.ts';

/**
 * Requests between brokers time out within seconds, so a longer delay has the same effect as isolating the
 * broker.
 */
const maxDelayMs = 60_000;
const maxTimes = 1_000_000;
export const maxNameLength = 255;
const faultFields = ['api', 'effect', 'times', 'percent', 'topic', 'group', 'clientId'];
const scopeLabels = { topic: 'topic', group: 'group', clientId: 'client ID' } as const;

/** @throws RangeError if the delay is not a whole number in the allowed range */
export function validateDelay(delayMs: number): void {
  if (!isInRange(delayMs, maxDelayMs)) {
    throw new RangeError(`The delay must be a whole number from 1 to ${maxDelayMs} ms.`);
  }
}

/** @throws RangeError if the fault is not supported; the message lists the alternatives */
export function validateFault(fault: Fault): void {
  const { api, times, percent } = fault;
  if (!faultableApis.includes(api)) {
    throw new RangeError(
      `Faults are not supported for ${describeValue(api)}. Use one of: ${faultableApis.join(', ')}.`,
    );
  }
  rejectOtherFields(fault, faultFields);
  if (times !== undefined && !isInRange(times, maxTimes)) {
    throw new RangeError(`The number of requests must be from 1 to ${maxTimes}.`);
  }
  if (percent !== undefined && !isInRange(percent, 100)) {
    throw new RangeError('The percentage must be a whole number from 1 to 100.');
  }
  validateEffect(fault);
  for (const scope of ['topic', 'group', 'clientId'] as const) validateScope(fault, scope);
}

function validateEffect({ api, effect, group }: Fault): void {
  switch (effect?.kind) {
    case 'disconnect':
    case 'dropResponse':
      rejectOtherFields(effect, ['kind']);
      return;
    case 'delay':
      rejectOtherFields(effect, ['kind', 'delayMs']);
      validateDelay(effect.delayMs);
      return;
    case 'duplicate':
      rejectOtherFields(effect, ['kind']);
      if (api === 'Produce' && group === undefined) return;
      throw new RangeError(
        'Messages are duplicated when they are written, so every group receives the copies. Use Produce, with a topic or the client ID of a producer.',
      );
    case 'error':
      rejectOtherFields(effect, ['kind', 'error']);
      if (!supportsErrorFault(api))
        throw new RangeError(
          `${api} responses cannot return an error. Use disconnect, drop-response, or delay.`,
        );
      if (
        typeof effect.error === 'string' &&
        effect.error !== 'NONE' &&
        Object.hasOwn(errorCodes, effect.error)
      )
        return;
      throw new RangeError(`Unknown Kafka error: ${describeValue(effect.error)}.`);
    default:
      throw new RangeError(
        'The effect of a fault must be error, disconnect, dropResponse, delay, or duplicate.',
      );
  }
}

function validateScope(fault: Fault, scope: keyof FaultScope): void {
  const name = fault[scope];
  const label = scopeLabels[scope];
  if (name === undefined) return;
  if (typeof name !== 'string' || !isInRange(name.length, maxNameLength))
    throw new RangeError(`The ${label} must have 1 to ${maxNameLength} characters.`);
  if (!apisByScope[scope].includes(fault.api)) {
    throw new RangeError(
      `${fault.api} faults cannot be limited to a ${label}. Use a client ID, or one of: ${apisByScope[scope].join(', ')}.`,
    );
  }
}

/** A fault is stored and reported in the status, so it must not carry other data. */
function rejectOtherFields(value: object, fields: readonly string[]): void {
  const field = Object.keys(value).find((key) => !fields.includes(key));
  if (field !== undefined)
    throw new RangeError(`Unknown field in a fault: ${describeValue(field)}. Use: ${fields.join(', ')}.`);
}

function isInRange(value: number, max: number): boolean {
  return Number.isInteger(value) && value >= 1 && value <= max;
}

function describeValue(value: unknown): string {
  return typeof value === 'string' ? value.slice(0, maxNameLength) : typeof value;
}
