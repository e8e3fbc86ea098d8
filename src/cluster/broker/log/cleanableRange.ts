/**
 * Decides which range of a compacted log can be cleaned, and whether cleaning is due (Kafka's
 * LogCleanerManager and LogToClean).
 */
import type { Log } from './log.ts';
import type { LogSegment } from './segment.ts';

export interface CleanableRange {
  /** The first offset that has not been compacted. */
  readonly firstDirtyOffset: number;
  /** The base offset of the first uncleanable segment, or the log end offset if there is none. */
  readonly upperBound: number;
  /** Dirty bytes divided by the sum of clean and dirty bytes. */
  readonly dirtyRatio: number;
}

/**
 * Returns the range to clean. Returns undefined unless `min.cleanable.dirty.ratio` is exceeded, a dirty
 * record is older than `max.compaction.lag.ms`, an early compaction was requested, or the previous round has
 * filled its offset map. That map is much smaller than Kafka's, so several rounds do the work of one.
 */
export function findCleanableRange(log: Log, highWatermark: number, now: number): CleanableRange | undefined {
  const { configs, firstDirtyOffset, segments } = log;
  if (!configs.cleanupPolicy.includes('compact') || segments[0] === log.activeSegment) return undefined;
  const upperBound =
    firstUncleanable(log, log.lastStableOffset(highWatermark), now)?.baseOffset ?? log.logEndOffset;
  const dirty = inactiveSegmentsFrom(log, Math.min(firstDirtyOffset, upperBound));
  const dirtyBytes = sumSizeBytes(dirty.filter(({ baseOffset }) => baseOffset < upperBound));
  const cleanBytes = sumSizeBytes(segments.filter(({ baseOffset }) => baseOffset < firstDirtyOffset));
  if (dirtyBytes === 0 || firstDirtyOffset >= upperBound) return undefined;
  const dirtyRatio = dirtyBytes / (dirtyBytes + cleanBytes);
  const shouldClean =
    log.cleaner.isUnfinished || dirtyRatio > configs.minCleanableDirtyRatio || isOverdue(log, now);
  return shouldClean ? { firstDirtyOffset, upperBound, dirtyRatio } : undefined;
}

/**
 * Returns the first segment that is active, extends past the last stable offset, or is newer than
 * `min.compaction.lag.ms`.
 */
function firstUncleanable(
  { configs, segments, activeSegment, firstDirtyOffset }: Log,
  lastStableOffset: number,
  now: number,
): LogSegment | undefined {
  const lagMs = configs.minCompactionLagMs;
  return segments.find((segment) => {
    const { nextOffset, maxTimestamp } = segment;
    const isTooNew = lagMs > 0 && nextOffset > firstDirtyOffset && maxTimestamp > now - lagMs;
    return segment === activeSegment || nextOffset > lastStableOffset || isTooNew;
  });
}

function isOverdue(log: Log, now: number): boolean {
  return inactiveSegmentsFrom(log, log.firstDirtyOffset).some(({ firstTimestamp = 0 }) => {
    return firstTimestamp > 0 && firstTimestamp < now - log.configs.maxCompactionLagMs;
  });
}

/** Returns the inactive segments that contain `offset` or later offsets. */
function inactiveSegmentsFrom({ segments, activeSegment }: Log, offset: number): readonly LogSegment[] {
  return segments.filter((segment) => segment !== activeSegment && segment.nextOffset > offset);
}

export function sumSizeBytes(parts: readonly { readonly sizeBytes: number }[]): number {
  return parts.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
}
