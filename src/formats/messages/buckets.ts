/** Divides a time range into histogram buckets of a round duration. */

export interface TimeRange {
  /** Milliseconds since the epoch. */
  readonly from: number;
  readonly until: number;
}

const second = 1_000;
const minute = 60 * second;
const hour = 60 * minute;
const day = 24 * hour;

const bucketDurationsMs = [
  ...[1, 2, 5, 10, 15, 30].map((count) => count * second),
  ...[1, 2, 5, 10, 15, 30].map((count) => count * minute),
  ...[1, 2, 3, 6, 12].map((count) => count * hour),
  ...[1, 2, 7, 14, 30, 90, 365, 3_650].map((count) => count * day),
];

/** Returns the shortest duration that covers the range with at most `maxBuckets` buckets. */
export function chooseBucketMs({ from, until }: TimeRange, maxBuckets = 60): number {
  const length = until - from;
  const century = 36_500 * day;
  return (
    bucketDurationsMs.find((bucketMs) => length / bucketMs <= maxBuckets) ??
    Math.ceil(length / maxBuckets / century) * century
  );
}

/** Returns the start of each bucket, followed by the end of the last one. All are multiples of `bucketMs`. */
export function bucketBoundaries({ from, until }: TimeRange, bucketMs: number): readonly number[] {
  const first = Math.floor(from / bucketMs);
  const last = Math.max(first + 1, Math.ceil(until / bucketMs));
  return Array.from({ length: last - first + 1 }, (_, index) => (first + index) * bucketMs);
}

/** Counts the records in each bucket, from the partitions' offsets at each boundary. */
export function countPerBucket(
  boundaries: readonly ReadonlyMap<number, number>[],
  partitions: Iterable<number>,
): readonly number[] {
  const counts = new Array<number>(Math.max(0, boundaries.length - 1)).fill(0);
  for (const partition of partitions) {
    for (const index of counts.keys()) {
      const from = boundaries[index]?.get(partition);
      const until = boundaries[index + 1]?.get(partition);
      if (from !== undefined && until !== undefined) {
        counts[index] = (counts[index] ?? 0) + Math.max(0, until - from);
      }
    }
  }
  return counts;
}
