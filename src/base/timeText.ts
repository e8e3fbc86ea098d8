/** Formats timestamps for people. The formats are the same in all languages, and need no slow `Intl` object. */
import { splitTime } from './timeParts.ts';

/** Formats as `14:02:10`. Use it only where the date is visible nearby. */
export function toClockText(at: number, isUtc: boolean): string {
  const { hour, minute, second } = splitTime(at, isUtc);
  return `${pad(hour)}:${pad(minute)}:${pad(second)}`;
}

/** Formats as `2026-03-01`. */
export function toDateText(at: number, isUtc: boolean): string {
  const { year, month, day } = splitTime(at, isUtc);
  return `${pad(year, 4)}-${pad(month)}-${pad(day)}`;
}

/** Formats as `2026-03-01 14:02:10`. A timestamp outside the range of `Date` stays a number. */
export function toDateTimeText(at: number, isUtc: boolean): string {
  if (Number.isNaN(new Date(at).getTime())) return String(at);
  return `${toDateText(at, isUtc)} ${toClockText(at, isUtc)}`;
}

function pad(value: number, length = 2): string {
  return String(value).padStart(length, '0');
}
