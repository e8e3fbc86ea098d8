/**
 * Receives every change to a log, in order to persist it. The calls are ordered so that the files hold a
 * valid earlier or intermediate state of the log after a crash between any two of them.
 */
import type { EpochEntry } from './leaderEpochCache.ts';
import type { Segment } from './segment.ts';

export interface LogFiles {
  /** A batch was appended to a segment, which may be new. */
  appended(segment: Segment, batch: Buffer): void;
  /** A segment was rolled and will not grow any more. */
  closed(segment: Segment): void;
  /** A segment was truncated to its current `sizeBytes`, which is greater than 0. */
  truncated(segment: Segment): void;
  removed(segment: Segment): void;
  /** Compaction replaced adjacent segments with one that has the same base offset. */
  replaced(oldSegments: readonly Segment[], cleaned: Segment): void;
  /**
   * The log now ends at `offset`, which cannot be derived from its last segment. The next record gets this
   * offset.
   */
  emptied(offset: number): void;
  /** The log start offset changed. */
  startMoved(logStartOffset: number, segments: readonly Segment[]): void;
  epochsChanged(entries: readonly EpochEntry[]): void;
}
