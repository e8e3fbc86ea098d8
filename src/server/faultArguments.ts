/**
 * Parses and formats faults in command-line syntax, such as `Produce NOT_ENOUGH_REPLICAS 3` or
 * `Fetch delay=500`.
 */
import { errorMessage } from '../base/errors.ts';
import { type Fault, type FaultableApi, type FaultEffect, faultableApis } from '../broker/requestFaults.ts';
import { type ErrorName, errorCodes } from '../protocol/errors.ts';
import { validateFault } from './faultValidation.ts';
import { UsageError } from './usageError.ts';

const effectHint = 'an error name, disconnect, drop-response, or delay=MS';

/** @throws UsageError if the arguments are invalid; the message lists the valid ones */
export function parseFault([apiArg, effectArg, times]: readonly string[]): Fault {
  const api = faultableApis.find((name) => name.toLowerCase() === apiArg?.toLowerCase());
  if (api === undefined) throw new UsageError(`missing API. Use one of: ${faultableApis.join(', ')}`);
  if (effectArg === undefined) throw new UsageError(`missing fault for ${api}. Use ${effectHint}`);
  return createFault(api, parseEffect(effectArg), times);
}

/** Formats a fault in the syntax of `parseFault`. */
export function formatFault({ api, effect, times }: Fault): string {
  return [api, formatEffect(effect), ...(times === undefined ? [] : [String(times)])].join(' ');
}

function parseEffect(word: string): FaultEffect {
  if (word === 'disconnect' || word === 'cut') return { kind: 'disconnect' };
  if (word === 'drop-response' || word === 'lost-answer') return { kind: 'dropResponse' };
  const delay = /^delay=(\d+)$/.exec(word)?.[1];
  if (delay !== undefined) return { kind: 'delay', delayMs: Number(delay) };
  const error = word.toUpperCase();
  if (!isErrorName(error)) throw new UsageError(`unknown fault ${word}. Use ${effectHint}`);
  return { kind: 'error', error };
}

function isErrorName(word: string): word is ErrorName {
  return Object.hasOwn(errorCodes, word);
}

/** Uses the older names `cut` and `lost-answer`, because scripts parse this output. */
function formatEffect(effect: FaultEffect): string {
  switch (effect.kind) {
    case 'disconnect':
      return 'cut';
    case 'dropResponse':
      return 'lost-answer';
    case 'delay':
      return `delay=${effect.delayMs}`;
    case 'error':
      return effect.error;
  }
}

function createFault(api: FaultableApi, effect: FaultEffect, times: string | undefined): Fault {
  const fault: Fault = { api, effect, ...(times === undefined ? {} : { times: Number(times) }) };
  try {
    validateFault(fault);
  } catch (error) {
    throw new UsageError(errorMessage(error));
  }
  return fault;
}
