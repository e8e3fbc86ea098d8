/** Splits a group's description by topic in a single pass, because a group can read hundreds of topics. */
import type { GroupDetail } from '../../../client/model.ts';

/** Returns a function that narrows the lists of partitions to one topic. The totals remain the group's. */
export function splitGroup(detail: GroupDetail): (topic: string) => GroupDetail {
  const { progress } = detail;
  const offsets = Map.groupBy(detail.partitions, (partition) => partition.topic);
  const measured = Map.groupBy(progress?.partitions ?? [], (partition) => partition.topic);
  return (topic) => ({
    ...detail,
    partitions: offsets.get(topic) ?? [],
    progress: progress && { ...progress, partitions: measured.get(topic) ?? [] },
  });
}
