/** Splits a group's description by topic in a single pass, because a group can read hundreds of topics. */
import { addTo } from '../../../base/collections/multimap.ts';
import type { GroupDetail, GroupPartition } from '../../../client/model.ts';
import type { PartitionProgress } from '../../../cluster/diagnosis/progress/groupProgress.ts';

/** Returns a function that narrows the lists of partitions to one topic. The totals remain the group's. */
export function splitGroup(detail: GroupDetail): (topic: string) => GroupDetail {
  const { progress } = detail;
  const offsets = new Map<string, GroupPartition[]>();
  const measured = new Map<string, PartitionProgress[]>();
  for (const partition of detail.partitions) addTo(offsets, partition.topic, partition);
  for (const partition of progress?.partitions ?? []) addTo(measured, partition.topic, partition);
  return (topic) => ({
    ...detail,
    partitions: offsets.get(topic) ?? [],
    progress: progress && { ...progress, partitions: measured.get(topic) ?? [] },
  });
}
