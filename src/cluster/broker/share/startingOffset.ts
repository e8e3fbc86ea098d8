/**
 * Applies `share.auto.offset.reset` to find where a share group starts in a partition that it has not read
 * yet.
 */
import { parseOffsetResetDuration } from '../config/offsetResetDuration.ts';
import type { Partition } from '../replica/partition.ts';

/**
 * @param strategy can be invalid if an earlier release has stored it. Its case is ignored, and an invalid
 * duration skips no message.
 */
export function startingOffset({ log, highWatermark }: Partition, strategy: string, now: number): number {
  if (strategy.toLowerCase() === 'latest') return highWatermark;
  const durationMs = parseOffsetResetDuration(strategy.toLowerCase());
  if (durationMs === undefined) return log.logStartOffset;
  return log.offsetForTimestamp(Math.max(0, now - durationMs), highWatermark)?.offset ?? highWatermark;
}
