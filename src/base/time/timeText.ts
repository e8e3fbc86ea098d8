/** Formats timestamps for people. All languages share the formats, so they need no slow `Intl` object. */

import { splitTime } from './timeParts.ts';
import type { Zone } from './timeZone.ts';

/** Formats as `14:02:10`. Use it only where the date is visible nearby. */
export function toClockText(at: number, zone: Zone): string {
  const { hour, minute, second } = splitTime(at, zone);
  return `${pad(hour)}:${pad(minute)}:${pad(second)}`;
}

/** Formats as `2026-03-01`. */
export function toDateText(at: number, zone: Zone): string {
  const { year, month, day } = splitTime(at, zone);
  return `${pad(year, 4)}-${pad(month)}-${pad(day)}`;
}

/** Formats as `2026-03-01 14:02:10`. A timestamp outside the range of `Date` stays a number. */
export function toDateTimeText(at: number, zone: Zone): string {
  if (Number.isNaN(new Date(at).getTime())) return String(at);
  return `${toDateText(at, zone)} ${toClockText(at, zone)}`;
}

/** Formats as `2026-03-01 14:02:10.047`. A timestamp outside the range of `Date` stays a number. */
export function toPreciseText(at: number, zone: Zone): string {
  const millisecond = new Date(at).getUTCMilliseconds();
  if (Number.isNaN(millisecond)) return String(at);
  return `${toDateTimeText(at, zone)}.${pad(millisecond, 3)}`;
}

/** Omits the date if it is the date of `now`. */
export function toTimeText(at: number, zone: Zone, now: number): string {
  const isToday = toDateText(at, zone) === toDateText(now, zone);
  return isToday ? toClockText(at, zone) : toDateTimeText(at, zone);
}

function pad(value: number, length = 2): string {
  return String(value).padStart(length, '0');
}
