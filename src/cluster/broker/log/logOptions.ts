/** The options for creating a log. */

import type { Overflow } from '../limit/overflow.ts';
import type { CleanerProgress } from './cleanerState.ts';
import type { SegmentSource } from './fileSegment.ts';
import type { EpochEntry } from './leaderEpochCache.ts';
import type { LogConfig } from './logConfig.ts';
import type { LogFiles } from './logFiles.ts';
import type { LogHost } from './logHost.ts';
import type { LogSegment } from './segment.ts';

export interface LogOptions {
  readonly configs: LogConfig;
  /** The log start offset. Defaults to 0. */
  readonly startOffset?: number;
  readonly host?: LogHost;
  /** Persists every change. If omitted, the log exists only in memory. */
  readonly files?: LogFiles;
  /** Reads the files of a stored log. */
  readonly source?: SegmentSource | undefined;
  /** Takes the batches of a temporary log that exceed the memory limit. */
  readonly overflow?: Overflow | undefined;
  /** The contents recovered from disk, readable from `startOffset`. */
  readonly recovered?: RecoveredLog;
}

export interface RecoveredLog {
  readonly segments: readonly LogSegment[];
  readonly logEndOffset: number;
  readonly epochs: readonly EpochEntry[];
  readonly cleanerProgress?: CleanerProgress | undefined;
}
