/** The options for creating a log. */
import type { EpochEntry } from './leaderEpochCache.ts';
import type { LogConfig } from './logConfig.ts';
import type { LogFiles } from './logFiles.ts';
import type { LogHost } from './logHost.ts';
import type { Segment } from './segment.ts';

export interface LogOptions {
  readonly configs: LogConfig;
  /** The log start offset. Defaults to 0. */
  readonly startOffset?: number;
  readonly host?: LogHost;
  /** Persists every change. If omitted, the log exists only in memory. */
  readonly files?: LogFiles;
  /** The contents recovered from disk, readable from `startOffset`. */
  readonly recovered?: RecoveredLog;
}

export interface RecoveredLog {
  readonly segments: readonly Segment[];
  readonly logEndOffset: number;
  readonly epochs: readonly EpochEntry[];
}
