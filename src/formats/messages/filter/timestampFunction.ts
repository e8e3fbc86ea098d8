/** Implements `timestamp()` of filter expressions with the parser that fields and options use. */

import { englishLocalizer } from '../../../base/localizer.ts';
import { parseExistingDate, parseTime } from '../../../base/time/parseTime.ts';
import { expandCompactTime, findTimeProblem } from '../../../base/time/pastedTime.ts';
import type { Zone } from '../../../base/time/timeZone.ts';

const invalidDateMessage = 'timestamp() requires a date such as 2026-11-22 or 2026-11-22 14:05';
/** The library reads the year 0001 as 2001. Offsets and fractions of a second do not match. */
const earlyYearPattern = /(?<![\d+]|:\d\d\.)00(?!00)\d\d(?!\d)/;

/**
 * Returns the function for one call in an expression. It caches its last result, because the argument is
 * usually a constant.
 * @param callLibrary CEL's own function, which converts epoch seconds and some more notations
 */
export function createTimestampFunction(
  callLibrary: (argument: unknown) => unknown,
  zone: Zone,
): (argument: unknown) => unknown {
  let last: { readonly text: string; readonly date: unknown } | undefined;
  const parse = (text: string): unknown => {
    const time = parseTime(text, { zone });
    if (time !== undefined) return new Date(time);
    checkLibraryArgument(text);
    try {
      const date = callLibrary(text);
      // The library uses the zone of the process.
      const localTime = parseTime(text, { zone, allowsAmbiguous: true });
      return localTime === undefined ? date : new Date(localTime);
    } catch (cause) {
      throw new Error(invalidDateMessage, { cause });
    }
  };
  return (argument) => {
    if (typeof argument !== 'string') return callLibrary(argument);
    if (last?.text !== argument) last = { text: argument, date: parse(argument) };
    return last.date;
  };
}

/** @throws if `timestamp()` would fail for every message */
export function checkConstantTime(text: string): void {
  if (parseTime(text, { zone: 'process' }) === undefined) checkLibraryArgument(text);
}

/** Rejects the texts that the library would misread, such as February 30 or an ambiguous zone. */
function checkLibraryArgument(text: string): void {
  // Failures are counted by their message, so it must not contain each record's number.
  const problem = /^\d+$/.test(text) ? undefined : findTimeProblem(text);
  if (problem !== undefined) throw new Error(problem(englishLocalizer));
  if (earlyYearPattern.test(text) || parseExistingDate(text) === undefined)
    throw new Error(invalidDateMessage);
}

/** Returns the call that converts an operand to a timestamp, or undefined if its value is not a time. */
export function suggestTimestampCall(source: string, value: unknown): string | undefined {
  if (typeof value === 'object') return undefined;
  const text = String(value);
  const isTime = (candidate: string): boolean => parseTime(candidate, { zone: 'process' }) !== undefined;
  if (source.replace(/["']/g, '') === text) {
    const literal = expandCompactTime(text) ?? text;
    if (isTime(literal)) return `timestamp("${literal}")`;
    return /^(?:0|\d{9,10})$/.test(text) ? `timestamp(${text})` : undefined;
  }
  if (typeof value === 'string' && isTime(text)) return `timestamp(${source})`;
  // `timestamp()` reads an integer as seconds, and a string of 13 digits as milliseconds.
  if (/^\d{13}(?:\.\d+)?$/.test(text)) return `timestamp(string(int(${source})))`;
  return /^\d{9,10}(?:\.\d+)?$/.test(text) ? `timestamp(int(${source}))` : undefined;
}
