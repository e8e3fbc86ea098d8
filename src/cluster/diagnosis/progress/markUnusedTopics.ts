/** Marks the partitions in which a group has caught up only because their topic has never had a message. */
import type { PartitionProgress } from './groupProgress.ts';
import type { MeasuredPartition } from './measurePartition.ts';

export function markUnusedTopics(
  partitions: readonly PartitionProgress[],
  measurements: readonly MeasuredPartition[],
): readonly PartitionProgress[] {
  const usedTopics = new Set<string>();
  // A partition without a leader has no range, and can have messages.
  for (const { view, measurement } of measurements)
    if (measurement.range?.end !== 0) usedTopics.add(view.history.topic);
  return partitions.map((partition) => {
    if (partition.status !== 'caught-up' || usedTopics.has(partition.topic)) return partition;
    return { ...partition, hasNoMessages: true };
  });
}
