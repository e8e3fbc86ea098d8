/**
 * Converts between timestamps and calendar fields, in local time or UTC. One setting selects the zone for all
 * views.
 */
import { signal } from '@preact/signals-core';

export const isUtc = signal(false);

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

export function toTimeParts(at: number): TimeParts {
  const time = new Date(at);
  const millisecond = time.getUTCMilliseconds();
  return isUtc.value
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

/** Returns the timestamp for these fields, or undefined for an invalid date such as 30 February. */
export function fromTimeParts(parts: TimeParts): number | undefined {
  const { year, month, day, hour, minute, second, millisecond } = parts;
  const at = isUtc.value
    ? Date.UTC(year, month - 1, day, hour, minute, second, millisecond)
    : new Date(year, month - 1, day, hour, minute, second, millisecond).getTime();
  const actual = toTimeParts(at);
  return (Object.keys(parts) as (keyof TimeParts)[]).every((name) => actual[name] === parts[name])
    ? at
    : undefined;
}
