/**
 * Finds where the newest N messages of some partitions start. It counts actual messages, so gaps from
 * compaction and transactions do not matter.
 */

import { partitionKey } from '../../base/kafka/topicPartition.ts';
import { byAge } from '../../formats/messages/recordList.ts';
import type { ClusterService } from '../clusterService.ts';
import type { PartitionOffsets } from '../model.ts';
import { type BoundedRange, readRanges } from './readRanges.ts';
import { type RecordStamp, TailReadPlanner } from './tailReadPlanner.ts';

/**
 * Returns the start offset of each partition, by its index in `offsets`. A partition is omitted if it
 * contains none of the newest `count` messages.
 */
export async function findNewestOffsets(
  service: Pick<ClusterService, 'read'>,
  offsets: readonly PartitionOffsets[],
  count: number,
): Promise<ReadonlyMap<number, number>> {
  // The planner handles one topic, so it gets the indexes as partition numbers.
  const indexes = new Map(
    offsets.map(({ topic, partition }, index) => [partitionKey(topic, partition), index]),
  );
  const plan = new TailReadPlanner(
    count,
    offsets.map(({ low, high }, partition) => ({ partition, low, end: high, lastStableOffset: high })),
  );
  const stamps: RecordStamp[] = [];
  for (let planned = plan.next(); planned.length > 0; planned = plan.next()) {
    const ranges = planned.map((range) => {
      const { topic, partition } = offsets[range.partition] as PartitionOffsets;
      return { ...range, topic, partition };
    });
    const batch = await readRecordStamps(service, ranges, indexes);
    plan.addResults(batch);
    for (const stamp of batch) stamps.push(stamp);
  }
  const startOffsets = new Map<number, number>();
  // Within a partition, the oldest message comes first.
  for (const { partition, offset } of byAge(stamps).slice(-count))
    if (!startOffsets.has(partition)) startOffsets.set(partition, offset);
  return startOffsets;
}

/**
 * Collects only positions and timestamps, because the messages may not fit in memory. The caller reads the
 * selected ones again.
 */
async function readRecordStamps(
  service: Pick<ClusterService, 'read'>,
  ranges: readonly BoundedRange[],
  indexes: ReadonlyMap<string, number>,
): Promise<readonly RecordStamp[]> {
  const stamps: RecordStamp[] = [];
  await readRanges(service, ranges, {
    partitionBytes: 512 * 1024,
    responseBytes: 4 * 1024 * 1024,
    take: (records) => {
      for (const { topic, partition, offset, timestamp } of records)
        stamps.push({ partition: indexes.get(partitionKey(topic, partition)) ?? -1, offset, timestamp });
      return true;
    },
  });
  return stamps;
}
