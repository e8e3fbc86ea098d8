/**
 * Remembers where the topics ended before the last `publish`, so that `wait_for` finds a reply that has
 * already arrived. Offsets are used, because a reply can have any timestamp.
 */
import type { ClusterService } from '../../client/clusterService.ts';
import type { PartitionOffsets } from '../../client/model.ts';

export interface PublishMark {
  readonly time: number;
  /** Undefined if the offsets are unknown. The time is then the only mark. */
  readonly offsets: readonly PartitionOffsets[] | undefined;
}

const maxPartitions = 2_000;

export const publishMarks = new WeakMap<ClusterService, PublishMark>();

export async function capturePublishMark(service: ClusterService): Promise<PublishMark> {
  const time = Date.now();
  const topics = (await service.metadata()).topics.filter(({ internal }) => !internal);
  const partitionCount = topics.reduce((sum, { partitions }) => sum + partitions.length, 0);
  if (partitionCount > maxPartitions) return { time, offsets: undefined };
  const offsets = await service.offsets(topics.map(({ name }) => name)).catch(() => undefined);
  return { time, offsets: offsets?.length === partitionCount ? offsets : undefined };
}
