/** Determines the offsets that a search reads, and estimates their size. */

import { type TopicPartition, toPartitionKey } from '../../../../base/kafka/topicPartition.ts';
import type { BoundedRange } from '../../../../client/consume/readRanges.ts';
import { findKeyPartitions, listKeyEncodings } from '../../../../client/search/keyPartitions.ts';
import type { MessageFilter } from '../../../../formats/messages/filter/filter.ts';
import { findExactKey } from '../../../../formats/messages/filter/prefilter/findExactKey.ts';
import type { StoredRecord } from '../../../../formats/messages/message.ts';
import type { SessionConnection } from '../../viewSession.ts';
import type { MessagesFrom } from '../messagesRequests.ts';
import { fetchPartitionBounds, type PartitionBounds } from '../partitionBounds.ts';
import { resolveStartOffset } from '../readPositions.ts';

export type SearchClient = SessionConnection['service'];

export interface SearchPlan {
  /**
   * The ranges, in groups that are searched one after another. The offsets after a time range are last,
   * because they rarely have a timestamp in that range.
   */
  readonly stages: readonly (readonly BoundedRange[])[];
  readonly bounds: readonly PartitionBounds[];
  readonly leaderless: readonly TopicPartition[];
}

export async function planSearch(
  service: SearchClient,
  partitions: readonly TopicPartition[],
  from: MessagesFrom,
): Promise<SearchPlan> {
  const allBounds = await fetchPartitionBounds(service, partitions, false);
  const fetchOffsets = async (time: number | null) => {
    if (time === null) return undefined;
    const { items } = await service.admin.offsetsForTimes(allBounds, time);
    return new Map(items.map((item) => [toPartitionKey(item), item.offset]));
  };
  const times = from.kind === 'time' ? [from.at, from.until] : [];
  const [starts, ends] = await Promise.all(times.map(fetchOffsets));
  const bounds = allBounds.filter((partition) => starts?.has(toPartitionKey(partition)) ?? true);
  const inRange: BoundedRange[] = [];
  const afterRange: BoundedRange[] = [];
  for (const partitionBounds of bounds) {
    const { topic, partition, low, end } = partitionBounds;
    const key = toPartitionKey(partitionBounds);
    const offset = from.kind === 'latest' ? low : resolveStartOffset(from, partitionBounds, starts?.get(key));
    const until = Math.max(offset, Math.min(end, ends?.get(key) ?? end));
    if (offset < until) inRange.push({ topic, partition, offset, until });
    if (until < end) afterRange.push({ topic, partition, offset: until, until: end });
  }
  const available = new Set(bounds.map(toPartitionKey));
  const leaderless = partitions.filter((partition) => !available.has(toPartitionKey(partition)));
  return { stages: [inRange, afterRange], bounds, leaderless };
}

/**
 * Returns the partitions to search first if the filter requires one key.
 * @param partitions all partitions of the topics
 */
export function findFirstPartitions(
  filter: MessageFilter,
  partitions: readonly TopicPartition[],
): readonly (readonly TopicPartition[])[] | undefined {
  const key = findExactKey(filter);
  if (key === undefined) return undefined;
  const counts = new Map<string, number>();
  for (const { topic } of partitions) counts.set(topic, (counts.get(topic) ?? 0) + 1);
  return findKeyPartitions(counts, listKeyEncodings(key));
}

/**
 * Estimates the bytes to transfer from the sizes of the logs. Many users lack the permission to read these,
 * so the loaded records are the fallback. Returns null if neither is available.
 */
export async function estimateSearchBytes(
  service: SearchClient,
  { stages, bounds }: SearchPlan,
  loaded: readonly StoredRecord[],
): Promise<number | null> {
  const offsetCounts = new Map(
    bounds.map((offsets) => [toPartitionKey(offsets), offsets.high - offsets.low]),
  );
  const logSizes = await fetchLogSizes(service, [...new Set(bounds.map(({ topic }) => topic))]);
  const loadedBytes = loaded.reduce((sum, { batch }) => sum + batch.bytes / batch.records, 0);
  let totalBytes = 0;
  for (const range of stages.flat()) {
    const key = toPartitionKey(range);
    const count = range.until - range.offset;
    const logBytes = logSizes.get(key);
    if (logBytes !== undefined) totalBytes += (count * logBytes) / (offsetCounts.get(key) ?? count);
    else if (loaded.length > 0) totalBytes += (count * loadedBytes) / loaded.length;
    else return null;
  }
  return Math.round(totalBytes);
}

/** Returns the size of the largest replica, by partition key. */
async function fetchLogSizes(
  service: SearchClient,
  topics: readonly string[],
): Promise<ReadonlyMap<string, number>> {
  const result = await service.admin.describeLogDirs(topics).catch(() => undefined);
  const sizes = new Map<string, number>();
  for (const replica of [...(result?.values.values() ?? [])].flat().flatMap(({ replicas }) => replicas)) {
    const key = toPartitionKey(replica);
    sizes.set(key, Math.max(sizes.get(key) ?? 0, replica.bytes));
  }
  return sizes;
}
