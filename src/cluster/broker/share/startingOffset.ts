/**
 * Applies `share.auto.offset.reset` to find where a share group starts in a partition that it has not read
 * yet.
 */
import type { Partition } from '../replica/partition.ts';

/** Matches the subset of ISO 8601 durations that Java's `Duration` parses. */
const byDurationPattern =
  /^by_duration:P(?:(?<days>\d+)D)?(?:T(?:(?<hours>\d+)H)?(?:(?<minutes>\d+)M)?(?:(?<seconds>\d+(?:\.\d+)?)S)?)?$/i;
const unitsMs = { days: 86_400_000, hours: 3_600_000, minutes: 60_000, seconds: 1_000 };

export function startingOffset({ log, highWatermark }: Partition, strategy: string, now: number): number {
  if (strategy.toLowerCase() === 'earliest') return log.logStartOffset;
  const parts = byDurationPattern.exec(strategy)?.groups;
  if (parts === undefined) return highWatermark;
  const durationMs = Object.entries(unitsMs).reduce(
    (sum, [unit, unitMs]) => sum + Number(parts[unit] ?? 0) * unitMs,
    0,
  );
  return log.offsetForTimestamp(now - durationMs, highWatermark)?.offset ?? highWatermark;
}
