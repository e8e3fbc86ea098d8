/** Parses and formats times for the Messages view. */

import * as l10n from '@vscode/l10n';
import { parseTimeAgo } from '../../src/base/duration.ts';
import { parseDate } from '../../src/base/parseDate.ts';
import { formatClock, type NumberFormatter } from '../format.ts';
import { fromTimeParts, toTimeParts } from '../timeZone.ts';

/**
 * Parses `14:05`, `14:05:30`, `2026-11-22 14:05`, `10m` (ten minutes ago), or milliseconds since the epoch.
 * Returns undefined for anything else.
 */
export function parseTime(text: string, now: number): number | undefined {
  const trimmed = text.trim();
  const past = parseTimeAgo(trimmed, now);
  if (past !== undefined) return past;
  if (/^\d{11,14}$/.test(trimmed)) {
    return Number(trimmed);
  }
  const hasZone = /^\d{4}-\d\d-\d\dT\d\d:\d\d(?::\d\d(?:\.\d{1,3})?)?(?:Z|[+-]\d\d:\d\d)$/.test(trimmed);
  if (hasZone) {
    const time = parseDate(trimmed);
    return Number.isNaN(time) ? undefined : time;
  }
  return parseLocalTime(trimmed, now);
}

const datePattern = String.raw`(\d{4})-(\d{1,2})-(\d{1,2})`;
const timePattern = String.raw`(\d{1,2}):(\d\d)(?::(\d\d)(?:\.(\d{1,3}))?)?`;
const localTimePattern = new RegExp(String.raw`^(?:${datePattern})?(?:[T ]|^|$)\s*(?:${timePattern})?$`);

function parseLocalTime(text: string, now: number): number | undefined {
  const match = localTimePattern.exec(text);
  if (match === null || text === '') {
    return undefined;
  }
  const [, year, month, day, hour = '0', minute = '0', second = '0', fraction = '0'] = match;
  const date =
    year === undefined ? toTimeParts(now) : { year: Number(year), month: Number(month), day: Number(day) };
  return fromTimeParts({
    year: date.year,
    month: date.month,
    day: date.day,
    hour: Number(hour),
    minute: Number(minute),
    second: Number(second),
    millisecond: Number(fraction.padEnd(3, '0')),
  });
}

/** Formats a time as `14:07:21.047`. */
export function formatTimeOfDay(at: number): string {
  return `${formatClock(at)}.${String(toTimeParts(at).millisecond).padStart(3, '0')}`;
}

/** Formats a time as `11-22 14:07`, or as `2019-11-22` if it is in another year than `now`. */
export function formatShortDate(at: number, now = Date.now()): string {
  const { year, month, day } = toTimeParts(at);
  const date = `${padTwoDigits(month)}-${padTwoDigits(day)}`;
  return year === toTimeParts(now).year ? `${date} ${formatClock(at).slice(0, 5)}` : `${year}-${date}`;
}

export function isSameDay(a: number, b: number): boolean {
  return toDayKey(a) === toDayKey(b);
}

/** Formats a duration as `5 s`, `2 min`, `3 h` or `7 d`. */
export function formatBucketWidth(milliseconds: number): string {
  const seconds = milliseconds / 1_000;
  if (seconds < 60) {
    return l10n.t('{0} s', seconds);
  }
  return seconds < 3_600
    ? l10n.t('{0} min', seconds / 60)
    : seconds < 86_400
      ? l10n.t('{0} h', seconds / 3_600)
      : l10n.t('{0} d', seconds / 86_400);
}

/** Formats a delay as `40 ms`, `1.7 s`, `2 min 5 s`, `3.5 h` or `4.0 d`. */
export function formatDelay(milliseconds: number, numbers: NumberFormatter): string {
  const hours = milliseconds / 3_600_000;
  if (hours < 1) return numbers.elapsed(milliseconds);
  return hours < 48 ? l10n.t('{0} h', numbers.rate(hours)) : l10n.t('{0} d', numbers.rate(hours / 24));
}

function toDayKey(at: number): string {
  const { year, month, day } = toTimeParts(at);
  return `${year}-${month}-${day}`;
}

function padTwoDigits(value: number): string {
  return String(value).padStart(2, '0');
}
