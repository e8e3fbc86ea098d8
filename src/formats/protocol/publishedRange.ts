/** Consecutive messages of one partition, from `start` up to, but not including, `end`. */
export interface PublishedRange {
  readonly partition: number;
  readonly start: number;
  readonly end: number;
}

/** Older ranges of a partition are omitted. A sample of 50 messages cannot reach them. */
export const maxRangesPerPartition = 64;
