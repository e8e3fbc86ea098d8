/** Parses and formats times for the Messages view. */

import * as l10n from '@vscode/l10n';
import { parseTimeField } from '../../src/base/time/parseTime.ts';
import { findTimeProblem } from '../../src/base/time/pastedTime.ts';
import { formatWithoutDate, type NumberFormatter } from '../format/format.ts';
import { getShownZone, toTimeParts } from '../format/timeZone.ts';

/** Parses the text of a time field in the dashboard's time zone. */
export function parseDashboardTime(text: string, now: number): number | undefined {
  return parseTimeField(text, now, getShownZone());
}

export function describeInvalidTime(text: string): string {
  return (
    findTimeProblem(text)?.(l10n) ??
    l10n.t('Enter a time such as 14:05, 10m (10 minutes ago), or 2026-11-22 14:05')
  );
}

/** Formats a time as `14:07:21.047`. */
export function formatTimeOfDay(at: number): string {
  return `${formatWithoutDate(at)}.${String(toTimeParts(at).millisecond).padStart(3, '0')}`;
}

/** Formats a time as `11-22 14:07`, or as `2019-11-22` if it is in another year than `now`. */
export function formatShortDate(at: number, now = Date.now()): string {
  const { year, month, day } = toTimeParts(at);
  const date = `${padTwoDigits(month)}-${padTwoDigits(day)}`;
  return year === toTimeParts(now).year ? `${date} ${formatWithoutDate(at).slice(0, 5)}` : `${year}-${date}`;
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

function padTwoDigits(value: number): string {
  return String(value).padStart(2, '0');
}
