/** The parsed topic configs that apply to a partition's log. */

export interface LogConfig {
  /** `cleanup.policy`: delete old segments, keep the latest record per key, both, or neither. */
  readonly cleanupPolicy: readonly ('delete' | 'compact')[];
  /** `segment.bytes`: a segment is rolled before it exceeds this size. */
  readonly segmentBytes: number;
  /**
   * True if a batch above `segmentBytes` is rejected, as in Kafka. Otherwise it gets its own segment.
   */
  readonly limitsBatchToSegment: boolean;
  /** `segment.ms`: a segment is rolled when a record is this much newer than its first record. */
  readonly segmentMs: number;
  /** `segment.jitter.ms`: the maximum random time that is subtracted from `segment.ms`. */
  readonly segmentJitterMs: number;
  /** `retention.ms`, -1 for no limit. */
  readonly retentionMs: number;
  /** `retention.bytes`, negative for no limit. */
  readonly retentionBytes: number;
  /** `max.message.bytes`: the maximum size of a batch as it is received, compressed or not. */
  readonly maxMessageBytes: number;
  readonly messageTimestampType: 'CreateTime' | 'LogAppendTime';
  /**
   * `message.timestamp.before.max.ms` and `.after.max.ms` (KIP-937): how far a record's timestamp may differ
   * from the broker's time.
   */
  readonly messageTimestampBeforeMaxMs: number;
  readonly messageTimestampAfterMaxMs: number;
  /**
   * `min.cleanable.dirty.ratio`: a log is compacted when more than this fraction of its bytes is dirty (not
   * compacted yet).
   */
  readonly minCleanableDirtyRatio: number;
  /** `min.compaction.lag.ms`: records newer than this are not cleaned. */
  readonly minCompactionLagMs: number;
  /** `max.compaction.lag.ms`: older records are cleaned regardless of the dirty ratio. */
  readonly maxCompactionLagMs: number;
  /** `delete.retention.ms`: how long a tombstone stays after it was first cleaned. */
  readonly deleteRetentionMs: number;
  /**
   * `min.insync.replicas`: with a smaller ISR, acks=all requests are rejected and the high watermark stops
   * advancing.
   */
  readonly minInsyncReplicas: number;
  /** `producer.id.expiration.ms`: the idle time after which a producer's state is removed. */
  readonly producerIdExpirationMs: number;
}

/** Kafka 4's defaults. */
export const defaultLogConfig: LogConfig = {
  cleanupPolicy: ['delete'],
  segmentBytes: 1024 * 1024 * 1024,
  limitsBatchToSegment: true,
  segmentMs: 7 * 24 * 3600 * 1000,
  segmentJitterMs: 0,
  retentionMs: 7 * 24 * 3600 * 1000,
  retentionBytes: -1,
  maxMessageBytes: 1024 * 1024 + 12,
  messageTimestampType: 'CreateTime',
  messageTimestampBeforeMaxMs: Number.MAX_SAFE_INTEGER,
  messageTimestampAfterMaxMs: 3600 * 1000,
  minCleanableDirtyRatio: 0.5,
  minCompactionLagMs: 0,
  maxCompactionLagMs: Number.MAX_SAFE_INTEGER,
  deleteRetentionMs: 24 * 3600 * 1000,
  minInsyncReplicas: 1,
  producerIdExpirationMs: 24 * 3600 * 1000,
};

/**
 * Returns the maximum time span of a segment. The active segment is never cleaned, so a compacted log must
 * also roll within max.compaction.lag.ms.
 */
export function maxSegmentMs({ cleanupPolicy, segmentMs, maxCompactionLagMs }: LogConfig): number {
  return cleanupPolicy.includes('compact') ? Math.min(maxCompactionLagMs, segmentMs) : segmentMs;
}
