/** Parses the duration by which `advance` moves the cluster's clock. */
import { parseDuration } from '../../../base/time/duration.ts';

/**
 * The maximum is ten years. A retention time above ten years is intended as "unlimited", so the clock never
 * needs to advance further.
 */
const maxAdvanceMs = 3_653 * 86_400_000;

/**
 * @param duration a number without a unit is milliseconds.
 * @throws RangeError if it is invalid or out of range
 */
export function parseClockAdvance(duration: string | number): number {
  const ms = parseDuration(String(duration).replace(/\d$/, '$&ms')) ?? 0;
  if (ms >= 1 && ms <= maxAdvanceMs) return ms;
  throw new RangeError(`Not a duration: ${duration}. Use 500ms, 45s, 10m, 12h or 7d.`);
}
