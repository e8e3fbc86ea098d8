/** The input and the output of `scanRanges`. */

import type { TopicPartition } from '../../base/kafka/topicPartition.ts';
import type { StoredBatch, StoredRecord } from '../../formats/messages/message.ts';
import type { RecordFilter } from '../../formats/protocol/records.ts';
import type { BoundedRange } from '../consume/readRanges.ts';
import type { KafkaError } from '../errors.ts';

export interface ScanRequest {
  /** A partition can have several ranges, which must not overlap. */
  readonly ranges: readonly BoundedRange[];
  /**
   * `oldestFirst` is the order of `TimeMerge`. `newestFirst` searches growing windows at the ends of the
   * ranges. Its matches are sorted only within a window, because a window covers more time in a quiet
   * partition. After an abort, the newest part of the last window can remain unsearched.
   */
  readonly order: 'oldestFirst' | 'newestFirst';
  /**
   * If true, candidates are tested as they arrive, so a slow partition does not delay the others. Requires
   * `newestFirst` and a small `maxMatches`, because the buffered matches are sorted repeatedly.
   */
  readonly isUnmerged?: boolean | undefined;
  /** Groups of partitions. Each group is searched completely before the next one, and the rest is last. */
  readonly firstPartitions?: readonly (readonly TopicPartition[])[] | undefined;
  /**
   * Returns the byte filter for a batch, or undefined if all its messages are candidates. The first messages
   * of a topic are always candidates, because format detection needs an unbiased sample.
   */
  readonly prefilter?: ((topic: string, batch: StoredBatch) => RecordFilter | undefined) | undefined;
  /**
   * Decodes and tests all candidates, which can belong to several topics. Returns the matches in the same
   * order. Calls do not overlap. If the scan is aborted during a call, its result is ignored.
   */
  select(candidates: readonly StoredRecord[]): Promise<readonly StoredRecord[]> | readonly StoredRecord[];
  /** Receives the matches in the requested order. The scan waits for the result. */
  onMatches(matches: readonly StoredRecord[]): unknown;
  /** If true, the caller does not retain the matches, so they need not be copied out of the fetch buffers. */
  readonly isStreaming?: boolean | undefined;
  readonly maxMatches?: number | undefined;
  /** The limit for the sum of `measure`. The first match is always delivered. */
  readonly maxSize?: number | undefined;
  /** Defaults to the size of the message in bytes. */
  readonly measure?: ((match: StoredRecord) => number) | undefined;
  /** Called at the start, at the end, and at most ten times per second in between. */
  readonly onProgress?: ((progress: ScanProgress) => void) | undefined;
  /** If set, the scan continues after a partition or a batch could not be read. Otherwise it throws. */
  readonly onFailure?: ((failure: ScanFailure) => void) | undefined;
  /** Partitions fail if brokers keep reporting errors and nothing arrives for this long. Defaults to 30 s. */
  readonly stallTimeoutMs?: number | undefined;
  readonly signal?: AbortSignal | undefined;
}

export interface ScanProgress {
  /** The number of offsets, which includes transaction markers and the gaps from compaction. */
  readonly searchedCount: number;
  readonly totalCount: number;
  /** The size of the searched batches before decompression. */
  readonly readBytes: number;
  readonly matchCount: number;
}

export interface ScanFailure extends TopicPartition {
  /** An unreadable batch is skipped. The rest of a failed partition is part of the remaining ranges. */
  readonly scope: 'batch' | 'partition';
  readonly error: KafkaError;
}

export interface ScanResult extends ScanProgress {
  /** `complete` means that only the ranges of failed partitions remain. */
  readonly end: 'complete' | 'limit' | 'aborted';
  /** A scan of these ranges finds exactly the matches that this scan has not delivered. */
  readonly remaining: readonly BoundedRange[];
  /** True if some messages were deleted before they could be read. */
  readonly hasDeleted: boolean;
}
