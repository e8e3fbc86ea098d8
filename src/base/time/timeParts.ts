/** Splits a timestamp into calendar fields, in local time or UTC. */
import { getPageTimeZone } from './pageTimeZone.ts';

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

export function splitTime(at: number, isUtc: boolean): TimeParts {
  const zone = isUtc ? undefined : getPageTimeZone();
  if (zone !== undefined) return splitTime(zone.toWallTime(at), true);
  const time = new Date(at);
  const millisecond = time.getUTCMilliseconds();
  return isUtc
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
