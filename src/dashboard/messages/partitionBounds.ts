/** Fetches the offsets at which reading starts and ends in each partition. */
import type { ClusterService } from '../../client/clusterService.ts';
import type { PartitionOffsets } from '../../client/model.ts';
import type { MessagesQuery } from './messagesRequests.ts';

export type MessageReadClient = Pick<ClusterService, 'offsets' | 'read'> & {
  readonly admin: Pick<ClusterService['admin'], 'offsetsForTimes'>;
};

export interface PartitionBounds extends PartitionOffsets {
  readonly lastStableOffset: number;
  /** The end offset for the query's isolation level. */
  readonly end: number;
}

/** Returns the bounds by partition. Partitions without a leader are omitted. */
export async function fetchPartitionBounds(
  service: MessageReadClient,
  { topic, uncommitted }: MessagesQuery,
  partitions: readonly number[],
): Promise<ReadonlyMap<number, PartitionBounds>> {
  const [uncommittedOffsets, committedOffsets] = await Promise.all([
    service.offsets([topic]),
    service.offsets([topic], { isolation: 'read_committed' }),
  ]);
  const requested = new Set(partitions);
  const lastStableOffsets = new Map(committedOffsets.map(({ partition, high }) => [partition, high]));
  const bounds = new Map<number, PartitionBounds>();
  for (const offsets of uncommittedOffsets) {
    const lastStableOffset = lastStableOffsets.get(offsets.partition);
    if (lastStableOffset !== undefined && requested.has(offsets.partition)) {
      bounds.set(offsets.partition, {
        ...offsets,
        lastStableOffset,
        end: uncommitted ? offsets.high : lastStableOffset,
      });
    }
  }
  return bounds;
}

/** Returns the first offset at or after a time, for each partition that has one. */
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
