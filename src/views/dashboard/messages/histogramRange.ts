/**
 * Finds the time range of the histogram. For an active topic, it covers the listed records. For other topics,
 * it covers nearly all records. Outliers, such as timestamps in microseconds or in 1970, are excluded. They
 * would stretch the range so far that almost all bars are empty.
 */
import type { PartitionOffsets } from '../../../client/model.ts';
import type { StoredRecord } from '../../../formats/messages/message.ts';
import type { HistogramQuery } from './histogramSampler.ts';
import type { TimeRange } from './messagesProtocol.ts';
import { fetchOffsetsForTime, type MessageReadClient } from './partitionBounds.ts';
import type { TimedCount, TimeSamples } from './timeSamples.ts';

/**
 * Records with timestamps far in the future. Kafka's lookup of offsets by time does not work after the first
 * such record.
 */
export interface FutureOutliers {
  /** Timestamps at or after this time are outliers. */
  readonly limit: number;
  /** The offset of the first outlier in each partition that has one. */
  readonly offsets: ReadonlyMap<number, number>;
  /**
   * The records that come after the first outlier but have plausible timestamps. A lookup by time cannot find
   * them.
   */
  readonly laterRecords: readonly TimedCount[];
  /** The timestamp of the record just before each partition's first outlier. */
  readonly precedingTimestamps: readonly number[];
}

interface ChartRange {
  readonly range: TimeRange;
  readonly live: boolean;
  readonly future: FutureOutliers;
  /** The number of outliers before the range. */
  readonly earlyOutlierCount: number;
}

type BoundaryLookup = (time: number) => Promise<ReadonlyMap<number, number>>;

/** The minimum time range that is shown for an active topic. */
export const recentWindowMs = 5 * 60_000;
const maxLiveWindowMs = 24 * 3_600_000;
/** The largest plausible error of a producer's clock. */
const maxClockSkewMs = 24 * 3_600_000;
/** The fraction of the topic's records that may be excluded from the range. */
const maxOutlierRatio = 0.01;
const minRecords = 10;
/**
 * The search for early outliers runs in rounds. Each round divides the range into this many parts, and drops
 * the leading parts that are almost empty.
 */
const partsPerRound = 8;
const maxRounds = 12;

/** Returns the range to chart, or undefined if the partitions contain no records. */
export async function findChartRange(
  service: MessageReadClient,
  samples: TimeSamples,
  query: HistogramQuery,
  offsets: readonly PartitionOffsets[],
  offsetsAtTime: BoundaryLookup,
): Promise<ChartRange | undefined> {
  const { topic, partitions, now, range, live } = query;
  const topicPartitions = partitions.map((partition) => ({ topic, partition }));
  const [first, last] = await Promise.all([
    service.admin.offsetsForTimes(topicPartitions, 0),
    service.admin.offsetsForTimes(topicPartitions, 'max-timestamp'),
  ]);
  const times = collectTimestamps(first.items);
  if (times.length === 0) return undefined;
  const future = await findFutureOutliers(service, samples, query, offsets, collectTimestamps(last.items));
  const isWholeTopic = range?.from === 0;
  if (range !== null && !isWholeTopic)
    return { range, live: live && range.until >= now, future, earlyOutlierCount: 0 };
  const laterRecordTimes = future.laterRecords.map(({ timestamp }) => timestamp);
  const plausibleTimes = [
    ...times,
    ...collectTimestamps(last.items),
    ...future.precedingTimestamps,
    ...laterRecordTimes,
  ].filter((time) => time >= 0 && time < future.limit);
  const from = plausibleTimes.reduce((min, time) => Math.min(min, time), now);
  const latest = plausibleTimes.reduce((max, time) => Math.max(max, time), from);
  const until = last.items.length === 0 ? await estimateMaxTimestamp(service, query, future, latest) : latest;
  if (live && !isWholeTopic && now - until < recentWindowMs && until <= now + recentWindowMs) {
    return { ...findLiveRange(from, Math.max(now, until), query.records), live: true, future };
  }
  const trimmed = await trimEarlyOutliers({ from, until: until + 1 }, offsets, future, offsetsAtTime);
  return { ...trimmed, live: false, future };
}

/** Extends the last few minutes to the oldest listed record. */
function findLiveRange(
  topicStart: number,
  until: number,
  listed: readonly StoredRecord[],
): Pick<ChartRange, 'range' | 'earlyOutlierCount'> {
  const charted = listed.filter(({ timestamp }) => timestamp >= until - maxLiveWindowMs);
  const from = charted.reduce((min, { timestamp }) => Math.min(min, timestamp), until - recentWindowMs);
  return {
    range: { from: Math.max(topicStart, from), until },
    earlyOutlierCount: listed.length - charted.length,
  };
}

async function findFutureOutliers(
  service: MessageReadClient,
  samples: TimeSamples,
  { topic, partitions, now, records }: HistogramQuery,
  offsets: readonly PartitionOffsets[],
  maxTimestamps: readonly number[],
): Promise<FutureOutliers> {
  const limit = now + maxClockSkewMs;
  const isPlausible = (time: number): boolean => time >= 0 && time < limit;
  const isMostlyFuture = records.filter(({ timestamp }) => timestamp >= limit).length > records.length / 2;
  if (isMostlyFuture || (maxTimestamps.length > 0 && maxTimestamps.every((time) => time < limit))) {
    return { limit: Number.POSITIVE_INFINITY, offsets: new Map(), laterRecords: [], precedingTimestamps: [] };
  }
  const outlierOffsets = await fetchOffsetsForTime(service, topic, partitions, limit);
  const laterRecords: TimedCount[] = [];
  const precedingTimestamps: number[] = [];
  for (const { partition, low, high } of offsets) {
    const outlierOffset = outlierOffsets.get(partition) ?? high;
    if (outlierOffset > low && outlierOffset < high) {
      precedingTimestamps.push(
        (await samples.getTimestamp(topic, partition, outlierOffset - 1, high)) ?? now,
      );
    }
    const loadedRecords = records.filter(
      (record) => record.partition === partition && record.offset > outlierOffset,
    );
    if (loadedRecords.length === high - outlierOffset - 1) {
      laterRecords.push(...loadedRecords.filter(({ timestamp }) => isPlausible(timestamp)).map(toTimedCount));
    } else if (outlierOffset + 1 < high) {
      laterRecords.push(
        ...(await samples.estimateRange(topic, partition, outlierOffset + 1, high, isPlausible)),
      );
    }
  }
  return { limit, offsets: outlierOffsets, laterRecords, precedingTimestamps };
}

function toTimedCount({ timestamp }: StoredRecord): TimedCount {
  return { timestamp, count: 1 };
}

/**
 * Estimates an upper bound of the timestamps. Used for brokers before Kafka 3.0, which cannot look up the
 * maximum timestamp.
 */
async function estimateMaxTimestamp(
  service: MessageReadClient,
  { topic, partitions, now }: HistogramQuery,
  { offsets: future }: FutureOutliers,
  latest: number,
): Promise<number> {
  const recentOffsets = await fetchOffsetsForTime(service, topic, partitions, now - recentWindowMs);
  const hasRecentRecords = [...recentOffsets].some(([partition, offset]) => offset !== future.get(partition));
  return hasRecentRecords ? now : Math.max(latest, now - recentWindowMs);
}

async function trimEarlyOutliers(
  range: TimeRange,
  offsets: readonly PartitionOffsets[],
  future: FutureOutliers,
  offsetsAtTime: BoundaryLookup,
): Promise<{ readonly range: TimeRange; readonly earlyOutlierCount: number }> {
  const indexedCounts = offsets.map(
    ({ partition, low, high }) => (future.offsets.get(partition) ?? high) - low,
  );
  const total = indexedCounts.reduce((sum, count) => sum + count, sumCounts(future.laterRecords));
  const maxOutliers = total < minRecords ? 0 : Math.max(1, Math.floor(total * maxOutlierRatio));
  const countBefore = async (time: number): Promise<number> => {
    const at = await offsetsAtTime(time);
    const laterRecordCount = sumCounts(future.laterRecords.filter(({ timestamp }) => timestamp < time));
    return offsets.reduce(
      (sum, { partition, low }) => sum + (at.get(partition) ?? low) - low,
      laterRecordCount,
    );
  };
  let { from } = range;
  let earlyOutlierCount = 0;
  for (let round = 0; maxOutliers > 0 && round < maxRounds; round++) {
    const partMs = Math.floor((range.until - from) / partsPerRound);
    let [nextFrom, skippedCount] = [from, earlyOutlierCount];
    for (let index = 1; partMs > 0 && index < partsPerRound; index++) {
      const before = await countBefore(from + index * partMs);
      if (before > maxOutliers) break;
      [nextFrom, skippedCount] = [from + index * partMs, before];
    }
    // The early records are outliers only if nearly the whole range is empty. Otherwise, the topic just
    // started slowly.
    const isGap = nextFrom > from + (partsPerRound - 2) * partMs;
    if (isGap || from !== range.from) [from, earlyOutlierCount] = [nextFrom, skippedCount];
    if (!isGap) break;
  }
  return { range: { from, until: range.until }, earlyOutlierCount };
}

function collectTimestamps(items: readonly { readonly timestamp?: number | undefined }[]): readonly number[] {
  return items.flatMap(({ timestamp }) => (timestamp === undefined ? [] : [timestamp]));
}

export function sumCounts(counts: readonly TimedCount[]): number {
  return counts.reduce((sum, { count }) => sum + count, 0);
}
