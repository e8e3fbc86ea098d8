/** Finds the messages that a group has yet to commit. It sends no requests. */
import { isSamePartition } from '../../cluster/diagnosis/clusterState.ts';
import type { BoundedRange } from '../consume/readRanges.ts';
import type { GroupDetail, PartitionOffsets } from '../model.ts';
import { findCommittedOffset } from './inferHistories.ts';

/**
 * Returns one range for each partition, which can be empty. Without a commit, it begins where the consumer
 * started, or else at the start of the log.
 */
export function listUncommittedRanges(
  group: GroupDetail,
  offsets: readonly PartitionOffsets[],
): readonly BoundedRange[] {
  return offsets.map(({ topic, partition, low, high }) => {
    const progress = group.progress?.partitions.find((item) => isSamePartition(item, { topic, partition }));
    const from = findCommittedOffset(group, { topic, partition }) ?? progress?.from ?? low;
    return { topic, partition, offset: Math.min(Math.max(low, from), high), until: high };
  });
}
