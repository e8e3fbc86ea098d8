/**
 * Receives every change to a log, in order to persist it. The order of the calls makes them crash-safe. After
 * a crash between any two calls, the files contain a valid earlier or intermediate state of the log.
 */
import type { CleanerProgress } from './cleanerState.ts';
import type { EpochEntry } from './leaderEpochCache.ts';
import type { LogSegment } from './segment.ts';

export interface LogFiles {
  /** A batch was appended to a segment, which may be new. */
  appended(segment: LogSegment, batch: Buffer): void;
  /** A segment was rolled and will not grow any more. */
  closed(segment: LogSegment): void;
  /** A segment was truncated to its current `sizeBytes`, which is greater than 0. */
  truncated(segment: LogSegment): void;
  removed(segment: LogSegment): void;
  /** Compaction or a repair replaced adjacent segments with one that has the same base offset. */
  replaced(oldSegments: readonly LogSegment[], cleaned: LogSegment): void;
  /**
   * The log now ends at `offset`, so the next record gets this offset. It must be stored, because it cannot
   * be derived from the last segment.
   */
  emptied(offset: number): void;
  /** The log start offset changed. */
  startMoved(logStartOffset: number, segments: readonly LogSegment[]): void;
  /** Compaction has advanced, or has rewritten a segment that was already compacted. */
  cleaned(progress: CleanerProgress, segments: readonly LogSegment[]): void;
  epochsChanged(entries: readonly EpochEntry[]): void;
}
