/**
 * How far a group is behind, out of the offsets that Kafka tells. Pure: everybody who shows lag counts it
 * here. What retention or DeleteRecords took away before the group had read it does not wait for anybody any
 * more: it is a number of its own.
 */
import type { GroupPartition } from '../model.ts';

export interface ConsumerProgress {
  /** The log start offset; undefined where nobody asked. */
  readonly start: number | undefined;
  readonly end: number | undefined;
  /** undefined when the group has committed nothing. */
  readonly committed: number | undefined;
}

/**
 * Where the group goes on: what lies between its commit and the log's start is gone. undefined without a
 * commit.
 */
export function nextOffset({ start = 0, committed }: ConsumerProgress): number | undefined {
  return committed === undefined ? undefined : Math.max(committed, start);
}

/**
 * The log was truncated, or its topic made again, after the group had committed. Kafka's consumers then do as
 * after a commit that was removed: `auto.offset.reset` decides, and only a commit with a leader epoch that
 * the log knows takes them to its end.
 */
export function isBeyondEnd({ end, committed }: ConsumerProgress): boolean {
  return end !== undefined && committed !== undefined && committed > end;
}

/** undefined without a commit or an end, and beyond the end, where nobody can say what will be read. */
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
  /** Over the partitions whose lag is known; undefined when none is. */
  readonly lag: number | undefined;
  /** Partitions whose lag is known. */
  readonly counted: number;
  /** Partitions whose end nobody tells, since their leader is gone: their lag is missing in the sum. */
  readonly withoutEnd: number;
  readonly removed: number;
  /** Partitions whose committed offset is beyond their end. */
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
