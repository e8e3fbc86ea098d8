/** Where the partitions of a reading begin and end, as their leaders say it. */
import type { ClusterService } from '../../client/clusterService.ts';
import type { PartitionOffsets } from '../../client/model.ts';
import type { MessagesQuery } from './recordsRequests.ts';

export type ReaderService = Pick<ClusterService, 'offsets' | 'read'> & {
  readonly admin: Pick<ClusterService['admin'], 'offsetsForTimes'>;
};

export interface PartitionBounds extends PartitionOffsets {
  /** Where committed records end. */
  readonly stable: number;
  /** Where the records end that are asked for. */
  readonly end: number;
}

/** By partition; one that has no leader is left out. */
export async function fetchPartitionBounds(
  service: ReaderService,
  { topic, uncommitted }: MessagesQuery,
  partitions: readonly number[],
): Promise<ReadonlyMap<number, PartitionBounds>> {
  const [all, committed] = await Promise.all([
    service.offsets([topic]),
    service.offsets([topic], { isolation: 'read_committed' }),
  ]);
  const requested = new Set(partitions);
  const stableEnds = new Map(committed.map(({ partition, high }) => [partition, high]));
  const bounds = new Map<number, PartitionBounds>();
  for (const offsets of all) {
    const stable = stableEnds.get(offsets.partition);
    if (stable !== undefined && requested.has(offsets.partition)) {
      bounds.set(offsets.partition, { ...offsets, stable, end: uncommitted ? offsets.high : stable });
    }
  }
  return bounds;
}

/** The first offset at or after a time, for the partitions that have one. */
export async function fetchOffsetsForTime(
  service: ReaderService,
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
