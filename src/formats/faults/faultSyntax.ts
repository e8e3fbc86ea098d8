/**
 * Parses and formats faults in the syntax of the command line and of `.kafka` files, such as
 * `Produce NOT_ENOUGH_REPLICAS 3` or `Fetch delay=500 30% topic=orders`.
 */
import { type ErrorName, errorCodes } from '../protocol/errors.ts';
import { type Fault, type FaultEffect, type FaultScope, faultableApis } from './fault.ts';
import { validateFault } from './faultValidation.ts';

const effectHint = 'an error name, disconnect, drop-response, duplicate, or delay=MS';
const optionHint =
  'a number of requests, a percentage such as 30%, topic=NAME, group=NAME, or client-id=NAME';
const scopePrefixes: readonly (readonly [keyof FaultScope, string])[] = [
  ['topic', 'topic='],
  ['group', 'group='],
  ['clientId', 'client-id='],
];

/** @throws RangeError if the arguments are invalid; the message lists the valid ones */
export function parseFault([apiArg, effectArg, ...options]: readonly string[]): Fault {
  const api = faultableApis.find((name) => name.toLowerCase() === apiArg?.toLowerCase());
  if (api === undefined) throw new RangeError(`missing API. Use one of: ${faultableApis.join(', ')}`);
  if (effectArg === undefined) throw new RangeError(`missing fault for ${api}. Use ${effectHint}`);
  let fault: Fault = { api, effect: parseEffect(effectArg) };
  for (const word of options) {
    const [field, value] = parseOption(word);
    if (field in fault) throw new RangeError(`${word} repeats an option. Use each option once`);
    fault = { ...fault, [field]: value };
  }
  validateFault(fault);
  return fault;
}

/** Formats a fault in the syntax of `parseFault`. */
export function formatFault(fault: Fault): string {
  const { api, effect, times } = fault;
  return [
    api,
    formatEffect(effect),
    ...(times === undefined ? [] : [times]),
    ...formatFaultLimits(fault),
  ].join(' ');
}

/** Returns the percentage and the scope of a fault, such as `30%` and `topic=orders`. */
function formatFaultLimits(fault: Fault): readonly string[] {
  const scopes = scopePrefixes.flatMap(([scope, prefix]) =>
    fault[scope] === undefined ? [] : [prefix + fault[scope]],
  );
  return fault.percent === undefined ? scopes : [`${fault.percent}%`, ...scopes];
}

function parseOption(word: string): readonly [keyof Fault, string | number] {
  const scope = scopePrefixes.find(([, prefix]) => word.startsWith(prefix));
  if (scope !== undefined) return [scope[0], word.slice(scope[1].length)];
  if (word.endsWith('%')) return ['percent', Number(word.slice(0, -1))];
  if (Number.isNaN(Number(word))) throw new RangeError(`unknown option ${word}. Use ${optionHint}`);
  return ['times', Number(word)];
}

function parseEffect(word: string): FaultEffect {
  if (word === 'disconnect' || word === 'cut') return { kind: 'disconnect' };
  if (word === 'drop-response' || word === 'lost-answer') return { kind: 'dropResponse' };
  if (word === 'duplicate') return { kind: 'duplicate' };
  const delay = /^delay=(\d+)$/.exec(word)?.[1];
  if (delay !== undefined) return { kind: 'delay', delayMs: Number(delay) };
  const error = word.toUpperCase();
  if (!isErrorName(error)) throw new RangeError(`unknown fault ${word}. Use ${effectHint}`);
  return { kind: 'error', error };
}

function isErrorName(word: string): word is ErrorName {
  return Object.hasOwn(errorCodes, word);
}

function formatEffect(effect: FaultEffect): string {
  switch (effect.kind) {
    case 'disconnect':
      return 'disconnect';
    case 'dropResponse':
      return 'drop-response';
    case 'duplicate':
      return 'duplicate';
    case 'delay':
      return `delay=${effect.delayMs}`;
    case 'error':
      return effect.error;
  }
}
