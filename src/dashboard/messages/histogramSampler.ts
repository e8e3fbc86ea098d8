/**
 * Counts the records of a topic over time without reading them: it asks for the offsets at the borders of
 * buckets and subtracts. Borders that are past are asked for once, and nothing while the topic stays as it
 * is. What range of time that is, `histogramRange.ts` finds.
 */
import type { PartitionOffsets } from '../../client/model.ts';
import { bordersOf, countsOf, stepFor } from '../../messages/buckets.ts';
import type { StoredRecord } from '../../messages/message.ts';
import { type FutureOutliers, findChartRange, recentWindowMs, sumCounts } from './histogramRange.ts';
import type { ReaderService } from './readingEnds.ts';
import type { Histogram, TimeRange } from './recordsProtocol.ts';
import { TimeSamples } from './timeSamples.ts';

export interface HistogramQuery {
  readonly topic: string;
  readonly partitions: readonly number[];
  /** null = the last minutes of a topic that is written to, else all of it, as from 0. */
  readonly range: TimeRange | null;
  /** The right edge is now, if there is anything of late. */
  readonly live: boolean;
  readonly now: number;
  /** Those that are in the list. */
  readonly records: readonly StoredRecord[];
}

/** A border this far back (ms) gets no more records before it, unless clocks are wrong. */
const settleTimeMs = 10_000;
const maxConcurrentRequests = 6;
const maxCachedBoundaries = 600;

interface CachedHistogram {
  readonly key: string;
  readonly at: number;
  readonly histogram: Histogram | null;
}

export class HistogramSampler {
  readonly #service: ReaderService;
  /** Offsets at a time by partition; the key says which partitions, too. */
  readonly #boundaries = new Map<string, ReadonlyMap<number, number>>();
  readonly #samples: TimeSamples;
  #last: CachedHistogram | undefined;

  constructor(service: ReaderService) {
    this.#service = service;
    this.#samples = new TimeSamples(service);
  }

  /** null when the partitions hold no record. */
  async sample(query: HistogramQuery): Promise<Histogram | null> {
    const { topic, partitions, now, records } = query;
    const requested = new Set(partitions);
    const offsets = (await this.#service.offsets([topic])).filter(({ partition }) =>
      requested.has(partition),
    );
    const key = JSON.stringify([{ ...query, now: 0, records: records.length }, offsets]);
    const isStale = this.#last?.histogram?.live === true && now - this.#last.at >= recentWindowMs;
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
    const { range, live, future, early } = chartRange;
    const stepMs = stepFor(range);
    const times = bordersOf(range, stepMs);
    const boundaries: ReadonlyMap<number, number>[] = [];
    for (let start = 0; start < times.length; start += maxConcurrentRequests) {
      boundaries.push(
        ...(await Promise.all(times.slice(start, start + maxConcurrentRequests).map(offsetsAtTime))),
      );
    }
    this.#evictBoundaries();
    const from = times[0] ?? now;
    const counts = [...countsOf(boundaries, partitions)];
    for (const { timestamp, count } of future.hidden) {
      const index = Math.floor((timestamp - from) / stepMs);
      if (index in counts) counts[index] = (counts[index] ?? 0) + count;
    }
    return { topic, from, stepMs, counts, live, outliers: early + countFutureOutliers(future, offsets) };
  }

  async #fetchBoundary(
    { topic, partitions, now }: HistogramQuery,
    time: number,
    offsets: readonly PartitionOffsets[],
  ): Promise<ReadonlyMap<number, number>> {
    const ends = new Map(offsets.map(({ partition, high }) => [partition, high]));
    const key = `${time} ${partitions.join()} ${topic}`;
    const cached = this.#boundaries.get(key);
    if (cached !== undefined) {
      return cached;
    }
    const topicPartitions = partitions.map((partition) => ({ topic, partition }));
    const { items } = await this.#service.admin.offsetsForTimes(topicPartitions, time);
    const boundary = new Map<number, number>();
    let isPast = time < now - settleTimeMs;
    for (const { partition, offset } of items) {
      isPast &&= offset !== undefined;
      const resolved = offset ?? ends.get(partition);
      if (resolved !== undefined) {
        boundary.set(partition, resolved);
      }
    }
    if (isPast) {
      this.#boundaries.set(key, boundary);
    }
    return boundary;
  }

  #evictBoundaries(): void {
    const keys = [...this.#boundaries.keys()];
    for (const key of keys.slice(0, Math.max(0, keys.length - maxCachedBoundaries))) {
      this.#boundaries.delete(key);
    }
  }
}

function countFutureOutliers(
  { offsets: future, hidden }: FutureOutliers,
  offsets: readonly PartitionOffsets[],
): number {
  return offsets.reduce(
    (sum, { partition, high }) => sum + high - (future.get(partition) ?? high),
    -sumCounts(hidden),
  );
}
