/** Implements `timestamp()` of filter expressions with the parser that fields and options use. */
import { parseTime } from '../../base/parseTime.ts';

/**
 * Returns the function for one call in an expression. It caches its last result, because the argument is
 * usually a constant.
 * @param callLibrary CEL's own function, which converts epoch seconds and some more notations
 */
export function createTimestampFunction(
  callLibrary: (argument: unknown) => unknown,
): (argument: unknown) => unknown {
  let last: { readonly text: string; readonly date: unknown } | undefined;
  const parse = (text: string): unknown => {
    const time = parseTime(text, { zone: 'local' });
    if (time !== undefined) return new Date(time);
    try {
      return callLibrary(text);
    } catch (cause) {
      throw new Error('timestamp() requires a date such as 2026-11-22 or 2026-11-22 14:05', { cause });
    }
  };
  return (argument) => {
    if (typeof argument !== 'string') return callLibrary(argument);
    if (last?.text !== argument) last = { text: argument, date: parse(argument) };
    return last.date;
  };
}
