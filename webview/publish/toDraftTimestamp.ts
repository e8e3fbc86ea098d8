/** Converts the text of the Timestamp field to a value for `@timestamp`. */
import { parseAbsoluteTime, parseTimeField } from '../../src/base/time/parseTime.ts';
import { expandCompactTime } from '../../src/base/time/pastedTime.ts';
import { getShownZone } from '../format/timeZone.ts';

/** Returns the text itself if it is invalid, or if it has the same meaning in a `.kafka` file. */
export function toDraftTimestamp(text: string, now: number): string {
  const expanded = expandCompactTime(text);
  if (expanded !== undefined) return toDraftTimestamp(expanded, now);
  if (/^\d+$/.test(text)) return text;
  const at = parseTimeField(text, now, getShownZone());
  if (at === undefined || at < 0 || at === parseAbsoluteTime(text)) return text;
  return new Date(at).toISOString();
}
