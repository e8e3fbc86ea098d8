/** Reads the offsets that `planReset` needs from the cluster, and commits the planned offsets. */
import type { ClusterService } from '../clusterService.ts';
import type { GroupDetail } from '../model.ts';
import { planReset, type ResetRow, type ResetTarget } from './offsetReset.ts';

/**
 * Returns the new offset of each partition that has a leader. It changes nothing.
 * @throws {KafkaError} if the lookup of a time fails, because that partition would be moved to its end
 */
export async function previewReset(
  service: ClusterService,
  group: GroupDetail,
  topic: string,
  target: ResetTarget,
): Promise<readonly ResetRow[]> {
  const ranges = await service.offsets([topic]);
  const times =
    target.kind === 'time' ? await service.admin.offsetsForTimes(ranges, target.timestamp) : undefined;
  if (times?.failures[0] !== undefined) throw times.failures[0].error;
  const timeOffsets = new Map(times?.items.map(({ partition, offset }) => [partition, offset]));
  const currentOffsets = new Map(
    group.partitions
      .filter((item) => item.topic === topic)
      .map(({ partition, committed, startOffset }) => [partition, committed ?? startOffset]),
  );
  const partitions = ranges.map((range) => ({
    ...range,
    committed: currentOffsets.get(range.partition),
    atTime: timeOffsets.get(range.partition),
  }));
  return planReset(partitions, target);
}

/** Sets the committed offsets, or the start offsets of a share group. */
export async function applyReset(
  { admin }: ClusterService,
  { groupId, type }: GroupDetail,
  rows: readonly ResetRow[],
): Promise<void> {
  const offsets = rows.map(({ topic, partition, to }) => ({ topic, partition, offset: to }));
  const { failures } =
    type === 'share'
      ? await admin.alterShareOffsets(groupId, offsets)
      : await admin.alterGroupOffsets(groupId, offsets);
  if (failures[0] !== undefined) throw failures[0].error;
}
