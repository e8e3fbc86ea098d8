/**
 * Where a reading begins or ends, as it is typed: `earliest`, an offset, a time, or the newest so many
 * messages. Pure.
 */
import { parseTimeAgo } from '../base/duration.ts';
import { UsageError } from '../server/usageError.ts';

export type ReadPosition =
  | { readonly kind: 'earliest' | 'latest' }
  | { readonly kind: 'offset'; readonly offset: number }
  /** Milliseconds since the epoch. */
  | { readonly kind: 'time'; readonly time: number }
  | { readonly kind: 'newest'; readonly count: number };

/** @throws {UsageError} */
export function parseReadPosition(text: string, option: string, now: number): ReadPosition {
  if (text === 'earliest' || text === 'latest') return { kind: text };
  if (/^-\d{1,9}$/.test(text)) return { kind: 'newest', count: -Number(text) };
  // As `read` writes timestamps; no partition has so many messages.
  const isTimestamp = /^\d{13}$/.test(text);
  if (/^\d{1,16}$/.test(text) && !isTimestamp) return { kind: 'offset', offset: Number(text) };
  const time = isTimestamp ? Number(text) : (parseTimeAgo(text, now) ?? parseTime(text, now));
  if (time !== undefined) return { kind: 'time', time };
  throw new UsageError(
    `${option} ${text}: expected an offset, a time such as 2026-11-22T14:05, 14:05 or -10m, or earliest, latest or -100`,
  );
}

/** In the time zone of this machine, unless the text names another. */
function parseTime(text: string, now: number): number | undefined {
  const [, date, clock, zone = ''] =
    /^(\d{4}-\d\d-\d\d)?(?:(?:^|[T ])(\d\d:\d\d(?::\d\d(?:\.\d{1,3})?)?)(Z|[+-]\d\d:?\d\d)?)?$/.exec(text) ??
    [];
  if (date === undefined && clock === undefined) return undefined;
  const time = Date.parse(`${date ?? today(now)}T${clock ?? '00:00'}${zone}`);
  return Number.isNaN(time) || (date !== undefined && !isValidDate(date)) ? undefined : time;
}

/** JavaScript takes the 30th of February for the 2nd of March. */
function isValidDate(date: string): boolean {
  return new Date(`${date}T00:00Z`).toISOString().startsWith(date);
}

function today(now: number): string {
  const date = new Date(now);
  return [date.getFullYear(), date.getMonth() + 1, date.getDate()]
    .map((part) => String(part).padStart(2, '0'))
    .join('-');
}
