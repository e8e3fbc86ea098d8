/**
 * Computes consumer lag from offsets. All views use these functions. Retention or DeleteRecords can remove
 * records before the group has read them. These records are counted as `removed`, not as lag.
 */
import type { GroupPartition } from '../model.ts';

export interface ConsumerProgress {
  /** The log start offset, if it was fetched. */
  readonly start: number | undefined;
  readonly end: number | undefined;
  /** Undefined if the group has no committed offset. */
  readonly committed: number | undefined;
}

/**
 * Returns the offset that the group reads next, which is at least the log start offset. Undefined without a
 * committed offset.
 */
export function nextOffset({ start = 0, committed }: ConsumerProgress): number | undefined {
  return committed === undefined ? undefined : Math.max(committed, start);
}

/**
 * Returns true if the committed offset is beyond the log end. This happens if the log was truncated or the
 * topic was recreated. Kafka's consumers then usually apply `auto.offset.reset`. However, if the leader epoch
 * of the commit exists in the log, they continue at the log end.
 */
export function isBeyondEnd({ end, committed }: ConsumerProgress): boolean {
  return end !== undefined && committed !== undefined && committed > end;
}

/** Returns undefined if the committed or end offset is unknown, or if the commit is beyond the end. */
export function computeLag(progress: ConsumerProgress): number | undefined {
  const { end } = progress;
  const next = nextOffset(progress);
  return end === undefined || next === undefined || isBeyondEnd(progress)
    ? undefined
    : Math.max(0, end - next);
}

export function countRemoved(progress: ConsumerProgress): number {
  return (nextOffset(progress) ?? 0) - (progress.committed ?? 0);
}

export interface TotalLag {
  /** The sum over the partitions with a known lag. Undefined if there are none. */
  readonly lag: number | undefined;
  /** The number of partitions with a known lag. */
  readonly counted: number;
  /**
   * The number of partitions without an end offset, because their leader is down. They are missing from the
   * sum.
   */
  readonly withoutEnd: number;
  readonly removed: number;
  /** The number of partitions whose committed offset is beyond their end. */
  readonly beyondEnd: number;
}

export function totalLag(partitions: readonly GroupPartition[]): TotalLag {
  const lags = partitions.flatMap(({ lag }) => (lag === undefined ? [] : [lag]));
  return {
    lag: lags.length === 0 ? undefined : lags.reduce((sum, lag) => sum + lag, 0),
    counted: lags.length,
    withoutEnd: partitions.filter(({ end }) => end === undefined).length,
    removed: partitions.reduce((sum, { removed }) => sum + removed, 0),
    beyondEnd: partitions.filter(isBeyondEnd).length,
  };
}
