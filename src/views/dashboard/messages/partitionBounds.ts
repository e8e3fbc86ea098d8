/** Fetches the offsets at which reading starts and ends in each partition. */

import { type TopicPartition, toPartitionKey } from '../../../base/kafka/topicPartition.ts';
import type { ClusterService } from '../../../client/clusterService.ts';
import type { PartitionOffsets } from '../../../client/model.ts';

export type MessageReadClient = Pick<ClusterService, 'offsets' | 'read'> & {
  readonly admin: Pick<ClusterService['admin'], 'offsetsForTimes'>;
};

export interface PartitionBounds extends PartitionOffsets {
  readonly lastStableOffset: number;
  /** The end offset for the query's isolation level. */
  readonly end: number;
}

/** Partitions without a leader are omitted. */
export async function fetchPartitionBounds(
  service: MessageReadClient,
  partitions: readonly TopicPartition[],
  uncommitted: boolean,
): Promise<readonly PartitionBounds[]> {
  const topics = [...new Set(partitions.map(({ topic }) => topic))];
  const [uncommittedOffsets, committedOffsets] = await Promise.all([
    service.offsets(topics),
    service.offsets(topics, { isolation: 'read_committed' }),
  ]);
  const requested = new Set(partitions.map(toPartitionKey));
  const lastStableOffsets = new Map(
    committedOffsets.map((offsets) => [toPartitionKey(offsets), offsets.high]),
  );
  return uncommittedOffsets.flatMap((offsets) => {
    const key = toPartitionKey(offsets);
    const lastStableOffset = lastStableOffsets.get(key);
    if (lastStableOffset === undefined || !requested.has(key)) return [];
    return { ...offsets, lastStableOffset, end: uncommitted ? offsets.high : lastStableOffset };
  });
}

/** Returns the first offset at or after a time, for each partition of the topic that has one. */
export async function fetchOffsetsForTime(
  service: MessageReadClient,
  topic: string,
  partitions: readonly number[],
  time: number,
): Promise<ReadonlyMap<number, number>> {
  const topicPartitions = partitions.map((partition) => ({ topic, partition }));
  const { items } = await service.admin.offsetsForTimes(topicPartitions, time);
  return new Map(
    items.flatMap(({ partition, offset }) => (offset === undefined ? [] : [[partition, offset]])),
  );
}
