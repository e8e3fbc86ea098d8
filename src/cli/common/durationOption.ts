/** Parses the options that limit how long a command observes a cluster. */

import { UsageError } from '../../base/errors.ts';
import { parseDuration } from '../../base/time/duration.ts';

const maxDurationMs = 3_600_000;

/** @throws {UsageError} */
export function parseDurationOption(option: string, text: string): number {
  const durationMs = parseDuration(text);
  if (durationMs !== undefined && durationMs <= maxDurationMs) return durationMs;
  throw new UsageError(`${option} ${text}: expected a time from 0s to 1h, such as 45s`);
}
