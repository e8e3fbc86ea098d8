/** The parser for all time fields of the editor and the dashboard. */
import { parseTimeAgo } from './duration.ts';
import { parseDate } from './parseDate.ts';
import { joinTime, splitTime } from './timeParts.ts';

const maxLength = 100;
/** `Date.parse` finds a date in almost any text, so a text must have a year and a month. */
const yearPattern = /\b\d{4}\b|^\d\d?[-/.]\d\d?[-/.]\d\d\b/;
const monthPattern = /^\d{1,4}[-/.]\d|\b(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)/i;
const zonePattern = /z$|gmt|utc?\b|\b[ecmp][sd]t\b|:\d\d[\d.\sapm]*[+-]\d/i;

/**
 * Parses `1h` (an hour ago), `14:05` (today), `2026-11-22 14:05`, an ISO 8601 or RFC 2822 date, or epoch
 * milliseconds. Returns undefined for anything else.
 * @param isUtc selects the zone of a text that has none
 */
export function parseTimeInput(text: string, now: number, isUtc: boolean): number | undefined {
  const trimmed = text.trim();
  if (trimmed === '' || trimmed.length > maxLength) return undefined;
  const past = parseTimeAgo(trimmed, now);
  if (past !== undefined) return past;
  if (/^\d{11,14}$/.test(trimmed)) return Number(trimmed);
  const match = localTimePattern.exec(trimmed);
  if (match !== null) return toTimestamp(match, now, isUtc);
  if (!yearPattern.test(trimmed) || !monthPattern.test(trimmed)) return undefined;
  const needsZone = isUtc && !zonePattern.test(trimmed);
  const time = parseDate(needsZone ? `${trimmed} UTC` : trimmed);
  return Number.isNaN(time) ? undefined : time;
}

const datePattern = String.raw`(\d{4})-(\d{1,2})-(\d{1,2})`;
const timePattern = String.raw`(\d{1,2}):(\d\d)(?::(\d\d)(?:\.(\d{1,3})\d*)?)?`;
const localTimePattern = new RegExp(String.raw`^(?:${datePattern})?(?:[T ]|^|$)\s*(?:${timePattern})?$`);

function toTimestamp(match: RegExpExecArray, now: number, isUtc: boolean): number | undefined {
  const [, year, month, day, hour = '0', minute = '0', second = '0', fraction = '0'] = match;
  const date =
    year === undefined
      ? splitTime(now, isUtc)
      : { year: Number(year), month: Number(month), day: Number(day) };
  return joinTime(
    {
      year: date.year,
      month: date.month,
      day: date.day,
      hour: Number(hour),
      minute: Number(minute),
      second: Number(second),
      millisecond: Number(fraction.padEnd(3, '0')),
    },
    isUtc,
  );
}
