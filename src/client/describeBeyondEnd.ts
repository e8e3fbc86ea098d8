/** Explains why a position is after the last message. Reads and offset resets share these texts. */
import type { Localizer } from '../base/localizer.ts';
import { parseTime } from '../base/time/parseTime.ts';
import { expandCompactTime } from '../base/time/pastedTime.ts';

/** Returns the date that the digits of an offset spell, such as `2026-12-30`. */
export function findSpelledDate(offset: number): string | undefined {
  const date = expandCompactTime(String(offset)) ?? '';
  return parseTime(date, { zone: 'utc' }) === undefined ? undefined : date;
}

export function describeOffsetBeyondEnd(offset: number, l10n: Localizer): string {
  const date = findSpelledDate(offset);
  if (date === undefined) return l10n.t('{0} is an offset beyond the end.', offset);
  return l10n.t('{0} is an offset beyond the end. If it is a date, write {1}.', offset, date);
}

export function describeTimeBeyondEnd(time: number, l10n: Localizer): string {
  const text = new Date(time).toISOString();
  if (time > Date.now()) return l10n.t('{0} is in the future.', text);
  return l10n.t('There is no message since {0}.', text);
}
