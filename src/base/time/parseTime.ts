/** The parser for every time that a user writes: in fields, options, filters and files. */

import { parseDuration } from './duration.ts';
import {
  expandCompactTime,
  findTimeProblem,
  maxTimeLength,
  monthNames,
  normalizePastedTime,
} from './pastedTime.ts';
import { splitTime } from './timeParts.ts';
import type { Zone } from './timeZone.ts';

export interface TimeOptions {
  /** The zone of a text that has none. `required` rejects such a text. */
  readonly zone: Zone | 'required';
  /** If true, an ISO 8601 date without a time of day is midnight UTC, regardless of `zone`. */
  readonly hasUtcDates?: boolean;
  /** Without the current time, `10m` and `14:05` are rejected. */
  readonly now?: number;
  /** Also accepts texts such as `1/2/26` and `2026`. The caller must display the resulting time. */
  readonly allowsAmbiguous?: boolean;
}

/**
 * Parses `1h` (an hour ago), `14:05` (today), `2026-11-22 14:05`, an ISO 8601 or RFC 2822 date, or epoch
 * milliseconds. Returns undefined for anything else. A local time that a clock change skips moves forward by
 * that change. A local time that occurs twice is the earlier one.
 */
export function parseTime(text: string, options: TimeOptions): number | undefined {
  if (exportedTimePattern.test(text)) return parseExistingDate(text);
  if (options.hasUtcDates && isoDatePattern.test(text)) return parseExistingDate(text);
  const trimmed = text.trim();
  if (trimmed.length > maxTimeLength || !/\d/.test(trimmed)) return undefined;
  if (/^\d+$/.test(trimmed)) return parseDigits(trimmed, options);
  const agoMs = parseDuration(trimmed.replace(/^-/, '').replace(/(?<=\d)\s+(?=[a-z])/, ''));
  if (agoMs !== undefined)
    return options.now === undefined ? undefined : Math.max(minDateMs, options.now - agoMs);
  const isoMatch = isoLikePattern.exec(trimmed);
  if (isoMatch !== null) return parseIsoLike(isoMatch, options);
  if (findTimeProblem(trimmed) !== undefined) return undefined;
  const normalized = normalizePastedTime(trimmed);
  const match = isoLikePattern.exec(normalized);
  return match === null ? parseOtherNotation(normalized, options) : parseIsoLike(match, options);
}

/** Parses the text of a field that displays the resulting time, in the zone of that display. */
export function parseTimeField(text: string, now: number, zone: Zone): number | undefined {
  return parseTime(text, { zone, now, allowsAmbiguous: true });
}

/** Parses the value of `@timestamp`, which is the same on every machine. Any number is epoch milliseconds. */
export function parseAbsoluteTime(text: string): number | undefined {
  if (!/^\d+$/.test(text)) return parseTime(text, { zone: 'required', hasUtcDates: true });
  return Number.isSafeInteger(Number(text)) ? Number(text) : undefined;
}

/** Returns true if `hasUtcDates` gives the text another meaning than the local zone does. */
export function differsFromLocalDate(text: string, zone: Zone): boolean {
  return isoDatePattern.test(text) && parseExistingDate(text) !== parseTime(text, { zone });
}

/** The earliest time that a `Date` can represent. */
const minDateMs = -8.64e15;
/** The notation of exports needs no normalization, which matters for files with millions of rows. */
const exportedTimePattern = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d{3})?Z$/;
const isoDatePattern = /^\d{4}-\d\d(?:-\d\d)?$/;
const datePart = String.raw`(\d{4})-(\d\d?)(?:-(\d\d?))?`;
const clockPart = String.raw`(\d\d?)(:\d\d(?::\d\d(?:\.\d+)?)?)(Z|[+-]\d\d:?\d\d)?`;
const isoLikePattern = new RegExp(String.raw`^(?:${datePart})?(?:[T ]|^|$)\s*(?:${clockPart})?$`, 'i');

function parseDigits(digits: string, options: TimeOptions): number | undefined {
  if (digits.length === 13) return Number(digits);
  if (!options.allowsAmbiguous) return undefined;
  const expanded = expandCompactTime(digits);
  if (expanded !== undefined) return parseTime(expanded, options);
  return digits.length === 4 ? parseTime(`${digits}-01-01`, options) : undefined;
}

/** Adds the omitted parts and leading zeros, so that the text becomes a complete ISO 8601 time. */
function parseIsoLike(match: RegExpExecArray, options: TimeOptions): number | undefined {
  const { zone, now } = options;
  const [, year, month = '', day = '1', hour = '0', afterHour = ':00', ownZone] = match;
  const parseAt = (date: string): number | undefined => {
    const text = `${date}T${pad(hour)}${afterHour}`;
    return ownZone === undefined ? parseWithoutZone(text, 'Z', options) : parseExistingDate(text + ownZone);
  };
  if (year !== undefined) return parseAt(`${year}-${pad(month)}-${pad(day)}`);
  if (now === undefined) return undefined;
  const today = splitTime(now, zone === 'required' ? 'process' : zone);
  return parseAt(`${today.year}-${pad(today.month)}-${pad(today.day)}`);
}

/** @param utcSuffix the text that marks this notation as UTC */
function parseWithoutZone(text: string, utcSuffix: string, { zone }: TimeOptions): number | undefined {
  if (zone === 'required') return undefined;
  if (zone === 'utc') return parseExistingDate(text + utcSuffix);
  if (zone === 'process') return parseExistingDate(text);
  const wallTime = parseExistingDate(text + utcSuffix);
  return wallTime === undefined ? undefined : zone.fromWallTime(wallTime);
}

function pad(part: string | number): string {
  return String(part).padStart(2, '0');
}

/** Excludes the years before 1000, because `Date.parse` reads 0001 as 2001. */
const yearPattern = /(?<!\+)\b[1-9]\d{3}\b|^\d\d?[-/.]\d\d?[-/.]\d\d\b/;
/** Matches a month that cannot be mistaken for a day, because it follows the year or has a name. */
const clearMonthPattern = new RegExp(
  String.raw`^\d{4}(?:-\d\d|[-/.]\d\d?[-/.]\d)|\b(?:${monthNames})(?![a-z])`,
  'i',
);
const ambiguousMonthPattern = /^\d{1,4}[-/.]\d|^\d{4}-/;
const zonePattern = /z$|gmt|utc?\b|\b[ecmp][sd]t\b|:\d\d[\d.\sapm]*[+-]\d/i;

/** `Date.parse` finds a date in almost any text, so the text must have a year and a month. */
function parseOtherNotation(text: string, options: TimeOptions): number | undefined {
  const { allowsAmbiguous } = options;
  const hasMonth = clearMonthPattern.test(text) || (allowsAmbiguous && ambiguousMonthPattern.test(text));
  if (!hasMonth || !yearPattern.test(text)) return undefined;
  // `Date.parse` ignores a text in parentheses, even if it is the only zone.
  if (zonePattern.test(text.replace(/\(.*\)/, ''))) return parseExistingDate(text);
  if (zonePattern.test(text)) return parseExistingDate(text.replace(/[()]/g, ' '));
  return parseWithoutZone(text, ' UTC', options);
}

/** A day that some months do not have. Minutes, seconds and their fractions do not match. */
const lateDayPattern = /(?<![\d:]|:\d\d\.)(?:29|30|31)(?![\d:])/;

/** Works like `Date.parse`, but does not read November 31 as December 1. */
export function parseExistingDate(text: string): number | undefined {
  const time = Date.parse(text);
  if (Number.isNaN(time)) return undefined;
  const lateDay = lateDayPattern.exec(text);
  if (lateDay === null) return time;
  // The 15th is in the same month in every time zone.
  const date = new Date(text.replace(lateDayPattern, '15'));
  const day = Number(lateDay[0]);
  date.setUTCDate(day);
  return date.getUTCDate() === day ? time : undefined;
}
