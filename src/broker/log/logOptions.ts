/**
 * What a log is made with: its settings, what it shares with other logs, and what files hold of it already.
 */
import type { EpochEntry } from './leaderEpochCache.ts';
import type { LogConfig } from './logConfig.ts';
import type { LogFiles } from './logFiles.ts';
import type { LogHost } from './logHost.ts';
import type { Segment } from './segment.ts';

export interface LogOptions {
  readonly configs: LogConfig;
  /** Where an empty log begins; 0 unless it replaces one that is gone. */
  readonly startOffset?: number;
  readonly host?: LogHost;
  /** Told of every change; a log without lives in memory only. */
  readonly files?: LogFiles;
  /** What files held; together with `startOffset`, where it may be read from. */
  readonly recovered?: RecoveredLog;
}

export interface RecoveredLog {
  readonly segments: readonly Segment[];
  readonly logEndOffset: number;
  readonly epochs: readonly EpochEntry[];
}
