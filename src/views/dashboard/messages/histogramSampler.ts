/**
 * Counts a topic's records per time bucket without reading them. A bucket's count is the offset at its end
 * time minus the offset at its start time. Offsets for past times are cached, and no time is looked up while
 * the topic is unchanged. `histogramRange.ts` finds the time range.
 */

import { mapConcurrently } from '../../../base/async/mapConcurrently.ts';
import { hasElapsed } from '../../../base/time/clock.ts';
import { inBackground } from '../../../client/connection/inBackground.ts';
import type { PartitionOffsets } from '../../../client/model.ts';
import { bucketBoundaries, chooseBucketMs, countPerBucket } from '../../../formats/messages/buckets.ts';
import type { StoredRecord } from '../../../formats/messages/message.ts';
import { type FutureOutliers, findChartRange, recentWindowMs, sumCounts } from './histogramRange.ts';
import type { Histogram, TimeRange } from './messagesProtocol.ts';
import type { MessageReadClient } from './partitionBounds.ts';
import { TimeSamples } from './timeSamples.ts';

export interface HistogramQuery {
  readonly topic: string;
  readonly partitions: readonly number[];
  /**
   * If null, the range is the last few minutes of an active topic, or else the whole topic. A range that
   * starts at 0 also selects the whole topic.
   */
  readonly range: TimeRange | null;
  /** If true and the topic has recent records, the range ends at the current time. */
  readonly live: boolean;
  readonly now: number;
  readonly maxBuckets?: number | undefined;
  /** The records in the list. */
  readonly records: readonly StoredRecord[];
}

/**
 * Once a bucket boundary is this far in the past, its offsets no longer change, unless producer clocks are
 * wrong.
 */
const settleTimeMs = 10_000;
const maxConcurrentRequests = 6;
const maxCachedBoundaries = 600;

interface BoundaryOffset {
  readonly offset: number;
  /** True if the partition has no later record. The offset is then valid only until the partition grows. */
  readonly isEnd: boolean;
}

interface CachedHistogram {
  readonly key: string;
  readonly at: number;
  readonly histogram: Histogram | null;
}

export class HistogramSampler {
  readonly #service: MessageReadClient;
  /**
   * The offset of each partition at a boundary. The key consists of the time, the partitions and the topic.
   */
  readonly #boundaries = new Map<string, ReadonlyMap<number, BoundaryOffset>>();
  readonly #samples: TimeSamples;
  #last: CachedHistogram | undefined;

  constructor(service: MessageReadClient) {
    this.#service = service;
    this.#samples = new TimeSamples(service);
  }

  /** Returns the histogram, or null if the partitions contain no records. */
  sample(query: HistogramQuery): Promise<Histogram | null> {
    return inBackground(() => this.#sample(query));
  }

  async #sample(query: HistogramQuery): Promise<Histogram | null> {
    const { topic, partitions, now, records } = query;
    const requested = new Set(partitions);
    const offsets = (await this.#service.offsets([topic])).filter(({ partition }) =>
      requested.has(partition),
    );
    const key = JSON.stringify([{ ...query, now: 0, records: records.length }, offsets]);
    const isStale = this.#last?.histogram?.live === true && hasElapsed(recentWindowMs, this.#last.at, now);
    if (this.#last?.key !== key || isStale) {
      this.#last = { key, at: now, histogram: await this.#count(query, offsets) };
    }
    return this.#last.histogram;
  }

  async #count(query: HistogramQuery, offsets: readonly PartitionOffsets[]): Promise<Histogram | null> {
    const { topic, partitions, now } = query;
    const offsetsAtTime = (time: number) => this.#fetchBoundary(query, time, offsets);
    const chartRange = await findChartRange(this.#service, this.#samples, query, offsets, offsetsAtTime);
    if (chartRange === undefined) return null;
    const { range, live, future, earlyOutlierCount } = chartRange;
    const stepMs = chooseBucketMs(range, query.maxBuckets);
    const times = bucketBoundaries(range, stepMs);
    const boundaries = await mapConcurrently(times, maxConcurrentRequests, offsetsAtTime);
    this.#evictBoundaries();
    const from = times[0] ?? now;
    const counts = [...countPerBucket(boundaries, partitions)];
    for (const { timestamp, count } of future.laterRecords) {
      const index = Math.floor((timestamp - from) / stepMs);
      if (index in counts) counts[index] = (counts[index] ?? 0) + count;
    }
    return {
      topic,
      from,
      stepMs,
      counts,
      live,
      outliers: earlyOutlierCount + countFutureOutliers(future, offsets),
    };
  }

  async #fetchBoundary(
    { topic, partitions, now }: HistogramQuery,
    time: number,
    offsets: readonly PartitionOffsets[],
  ): Promise<ReadonlyMap<number, number>> {
    const ends = new Map(offsets.map(({ partition, high }) => [partition, high]));
    const key = `${time} ${partitions.join()} ${topic}`;
    const cached = [...(this.#boundaries.get(key) ?? [])];
    const boundary = new Map(
      cached.filter(([partition, { offset, isEnd }]) => !isEnd || offset === ends.get(partition)),
    );
    const missing = partitions.filter((partition) => !boundary.has(partition));
    if (missing.length > 0) {
      const topicPartitions = missing.map((partition) => ({ topic, partition }));
      const { items } = await this.#service.admin.offsetsForTimes(topicPartitions, time);
      for (const item of items) {
        const offset = item.offset ?? ends.get(item.partition);
        if (offset !== undefined) boundary.set(item.partition, { offset, isEnd: item.offset === undefined });
      }
    }
    if (time < now - settleTimeMs) this.#boundaries.set(key, boundary);
    // The record at a cached offset may have been deleted.
    const starts = new Map(offsets.map(({ partition, low }) => [partition, low]));
    return new Map(
      [...boundary].map(([partition, { offset }]) => [
        partition,
        Math.max(offset, starts.get(partition) ?? 0),
      ]),
    );
  }

  #evictBoundaries(): void {
    const keys = [...this.#boundaries.keys()];
    for (const key of keys.slice(0, Math.max(0, keys.length - maxCachedBoundaries))) {
      this.#boundaries.delete(key);
    }
  }
}

function countFutureOutliers(
  { offsets: future, laterRecords }: FutureOutliers,
  offsets: readonly PartitionOffsets[],
): number {
  return offsets.reduce(
    (sum, { partition, high }) => sum + high - (future.get(partition) ?? high),
    -sumCounts(laterRecords),
  );
}
