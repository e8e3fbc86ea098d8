/**
 * Decides which range of a compacted log can be cleaned, and whether cleaning is due (Kafka's
 * LogCleanerManager and LogToClean).
 */
import type { Log } from './log.ts';
import type { LogSegment } from './segment.ts';

export interface CleanableRange {
  /** The first offset that has not been compacted. */
  readonly firstDirtyOffset: number;
  /** The base offset of the first uncleanable segment. */
  readonly upperBound: number;
  /** Dirty bytes divided by the sum of clean and dirty bytes. */
  readonly dirtyRatio: number;
}

/**
 * Returns the range to clean. Returns undefined unless `min.cleanable.dirty.ratio` is exceeded, a dirty
 * record is older than `max.compaction.lag.ms`, or the previous round has filled its offset map. That map is
 * much smaller than Kafka's, so several rounds do the work of one round in Kafka.
 */
export function findCleanableRange(log: Log, highWatermark: number, now: number): CleanableRange | undefined {
  const { configs, firstDirtyOffset, segments } = log;
  if (!configs.cleanupPolicy.includes('compact') || segments.length < 2) return undefined;
  const upperBound = firstUncleanable(log, log.lastStableOffset(highWatermark), now).baseOffset;
  const dirty = inactiveSegmentsFrom(segments, Math.min(firstDirtyOffset, upperBound));
  const dirtyBytes = totalBytes(dirty.filter(({ baseOffset }) => baseOffset < upperBound));
  const cleanBytes = totalBytes(segments.filter(({ baseOffset }) => baseOffset < firstDirtyOffset));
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
  { configs, segments, firstDirtyOffset }: Log,
  lastStableOffset: number,
  now: number,
): LogSegment {
  const lagMs = configs.minCompactionLagMs;
  const segment = segments.find(({ nextOffset, maxTimestamp }, index) => {
    const isTooNew = lagMs > 0 && nextOffset > firstDirtyOffset && maxTimestamp > now - lagMs;
    return index === segments.length - 1 || nextOffset > lastStableOffset || isTooNew;
  });
  return segment as LogSegment;
}

function isOverdue({ configs, segments, firstDirtyOffset }: Log, now: number): boolean {
  return inactiveSegmentsFrom(segments, firstDirtyOffset).some(({ firstTimestamp = 0 }) => {
    return firstTimestamp > 0 && firstTimestamp < now - configs.maxCompactionLagMs;
  });
}

/** Returns the inactive segments that contain `offset` or later offsets. */
function inactiveSegmentsFrom(segments: readonly LogSegment[], offset: number): readonly LogSegment[] {
  return segments.slice(0, -1).filter(({ nextOffset }) => nextOffset > offset);
}

function totalBytes(segments: readonly LogSegment[]): number {
  return segments.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
}
