/** Decides which segments have exceeded retention.bytes or retention.ms. The log removes them. */
import type { RemovalCause } from '../../removalCause.ts';
import type { LogConfig } from './logConfig.ts';
import type { LogSegment } from './segment.ts';

/**
 * Returns how many of the oldest segments can be deleted, possibly including the active one. Segments that
 * extend past the high watermark are retained, because no consumer could have read them yet.
 */
export function countExpiredSegments(
  segments: readonly LogSegment[],
  config: LogConfig,
  now: number,
  highWatermark: number,
): number {
  if (!config.cleanupPolicy.includes('delete')) return 0;
  let size = segments.reduce((sum, segment) => sum + segment.sizeBytes, 0);
  let expired = 0;
  for (const segment of segments) {
    if (segment.nextOffset > highWatermark) break;
    const exceedsSize = config.retentionBytes >= 0 && size - segment.sizeBytes >= config.retentionBytes;
    if (!exceedsSize && !isTooOld(segment, config, now)) break;
    size -= segment.sizeBytes;
    expired++;
  }
  return expired;
}

/** Returns the config that an expired segment has exceeded. */
export function getExpiryCause(segment: LogSegment, config: LogConfig, now: number): RemovalCause {
  return isTooOld(segment, config, now) ? 'retention.ms' : 'retention.bytes';
}

/** Returns true if `retention.ms` or `retention.bytes` is lower than before. */
export function isRetentionLowered(before: LogConfig, after: LogConfig): boolean {
  return (['retentionMs', 'retentionBytes'] as const).some(
    (limit) => after[limit] >= 0 && (before[limit] < 0 || after[limit] < before[limit]),
  );
}

function isTooOld(segment: LogSegment, config: LogConfig, now: number): boolean {
  return config.retentionMs >= 0 && now - segment.largestTimestamp > config.retentionMs;
}
