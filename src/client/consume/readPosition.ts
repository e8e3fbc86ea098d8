/**
 * Parses the value of `--from` and `--to`: `earliest`, `latest`, an offset, a time, or the newest N messages.
 */

import { UsageError } from '../../base/errors.ts';
import { englishLocalizer } from '../../base/localizer.ts';
import { parseTime } from '../../base/time/parseTime.ts';
import { findTimeProblem } from '../../base/time/pastedTime.ts';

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
  // A 13-digit number is a timestamp in milliseconds, like those that the `read` command prints. Real offsets
  // are never that large.
  const isTimestamp = /^\d{13}$/.test(text);
  if (/^\d{1,16}$/.test(text) && !isTimestamp) return { kind: 'offset', offset: Number(text) };
  const time = parseTime(text, { zone: 'process', now });
  // `1500-10` is more likely a calculated offset than October of the year 1500.
  const isSubtraction = /^\d+-\d+$/.test(text) && !/^20\d\d-\d\d$/.test(text);
  if (time !== undefined && !isSubtraction) return { kind: 'time', time };
  throw createPositionError(
    text,
    option,
    'an offset, a time such as 2026-11-22T14:05, 14:05 or -10m, or earliest, latest or -100',
  );
}

export function createPositionError(text: string, option: string, expected: string): UsageError {
  const message = `${option} ${text}: expected ${expected}`;
  const problem = findTimeProblem(text)?.(englishLocalizer);
  return new UsageError(problem === undefined ? message : `${message}. ${problem}`);
}

const yearMs = 365 * 86_400_000;

/**
 * Rejects an offset that is beyond the end of all partitions and equals a recent time in epoch seconds.
 * @throws {UsageError}
 */
export function rejectEpochSeconds(offset: number, ends: readonly number[], now: number): void {
  const time = offset * 1_000;
  const isRecent = time > now - 10 * yearMs && time < now + yearMs;
  if (!isRecent || ends.some((end) => offset <= end)) return;
  throw new UsageError(
    `${offset} is an offset beyond the end of the topic. If it is a time in seconds, use ${time} or ${new Date(time).toISOString()}`,
  );
}
