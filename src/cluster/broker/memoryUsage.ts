/** The state of the memory or disk limit, as it is reported to the user. */
import type { LimitStatus } from '../../base/kafka/limitStatus.ts';
import type { DiskLimitCause } from './diskBudget.ts';

export interface MemoryUsage extends LimitStatus {
  /** The limited size: the retained memory, or the messages on disk. Replicas count once. */
  readonly heldBytes: number;
  /**
   * The total size of the records that were evicted because of the limit. Each record is counted once,
   * regardless of the number of replicas.
   */
  readonly droppedBytes: number;
  /** True while produce requests are rejected. */
  readonly refusing: boolean;
  /** Undefined if `limitBytes` is the memory limit. */
  readonly limitCause?: DiskLimitCause | undefined;
  /** The largest topic of the last eviction. */
  readonly trimmedTopic?: string | undefined;
  /** The free disk space, if it is low enough for a warning. */
  readonly lowFreeBytes?: number | undefined;
}
