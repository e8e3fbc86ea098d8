/** Splits a timestamp into calendar fields. */
import type { Zone } from './timeZone.ts';

export interface TimeParts {
  readonly year: number;
  /** 1-based. */
  readonly month: number;
  readonly day: number;
  readonly hour: number;
  readonly minute: number;
  readonly second: number;
  readonly millisecond: number;
}

export function splitTime(at: number, zone: Zone): TimeParts {
  if (typeof zone === 'object') return splitTime(zone.toWallTime(at), 'utc');
  const time = new Date(at);
  const millisecond = time.getUTCMilliseconds();
  return zone === 'utc'
    ? {
        year: time.getUTCFullYear(),
        month: time.getUTCMonth() + 1,
        day: time.getUTCDate(),
        hour: time.getUTCHours(),
        minute: time.getUTCMinutes(),
        second: time.getUTCSeconds(),
        millisecond,
      }
    : {
        year: time.getFullYear(),
        month: time.getMonth() + 1,
        day: time.getDate(),
        hour: time.getHours(),
        minute: time.getMinutes(),
        second: time.getSeconds(),
        millisecond,
      };
}
