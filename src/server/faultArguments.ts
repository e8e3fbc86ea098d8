/** A fault in the words of the command line: `Produce NOT_ENOUGH_REPLICAS 3`, `Fetch delay=500`. */
import { errorMessage } from '../base/errors.ts';
import { type Fault, type FaultableApi, type FaultEffect, faultableApis } from '../broker/requestFaults.ts';
import { type ErrorName, errorCodes } from '../protocol/errors.ts';
import { checkFault } from './drillChecks.ts';
import { UsageError } from './usageError.ts';

const expected = 'an error name, cut, lost-answer, or delay=MS';

/** @throws UsageError when the words are not understood: the message says what was expected */
export function parseFault([apiWord, effectWord, times]: readonly string[]): Fault {
  const api = faultableApis.find((one) => one.toLowerCase() === apiWord?.toLowerCase());
  if (api === undefined) throw new UsageError(`missing API. Use one of: ${faultableApis.join(', ')}`);
  if (effectWord === undefined) throw new UsageError(`missing fault for ${api}. Use ${expected}`);
  return checked(api, parseEffect(effectWord), times);
}

/** The fault as the command line writes it. */
export function faultInWords({ api, effect, times }: Fault): string {
  return [api, effectInWords(effect), ...(times === undefined ? [] : [String(times)])].join(' ');
}

function parseEffect(word: string): FaultEffect {
  if (word === 'cut') return { kind: 'cut' };
  if (word === 'lost-answer') return { kind: 'lostAnswer' };
  const delay = /^delay=(\d+)$/.exec(word)?.[1];
  if (delay !== undefined) return { kind: 'delay', delayMs: Number(delay) };
  const error = word.toUpperCase();
  if (!isErrorName(error)) throw new UsageError(`unknown fault ${word}. Use ${expected}`);
  return { kind: 'error', error };
}

function isErrorName(word: string): word is ErrorName {
  return Object.hasOwn(errorCodes, word);
}

function effectInWords(effect: FaultEffect): string {
  switch (effect.kind) {
    case 'cut':
      return 'cut';
    case 'lostAnswer':
      return 'lost-answer';
    case 'delay':
      return `delay=${effect.delayMs}`;
    case 'error':
      return effect.error;
  }
}

function checked(api: FaultableApi, effect: FaultEffect, times: string | undefined): Fault {
  const fault: Fault = { api, effect, ...(times === undefined ? {} : { times: Number(times) }) };
  try {
    checkFault(fault);
  } catch (error) {
    throw new UsageError(errorMessage(error));
  }
  return fault;
}
