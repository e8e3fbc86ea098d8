/** Builds the progress of groups for the tests of the views that format it. */
import type { GroupDetail } from '../../../../src/client/model.ts';
import type { PartitionProgress } from '../../../../src/cluster/diagnosis/progress/groupProgress.ts';
import { summarizeProgress } from '../../../../src/cluster/diagnosis/progress/summarizeProgress.ts';

/** By default, the group is fine, and its waiting messages equal its lag. */
export function withProgress(group: GroupDetail, change: Partial<PartitionProgress> = {}): GroupDetail {
  const partitions = group.partitions.map(
    ({ topic, partition, committed, lag, memberId }): PartitionProgress => ({
      topic,
      partition,
      status: lag === 0 ? 'caught-up' : 'reading',
      isFine: true,
      waiting: lag,
      isApproximate: false,
      oldestAgeMs: undefined,
      fact: undefined,
      position: undefined,
      next: lag === 0 ? undefined : committed,
      from: committed,
      isOwned: memberId !== undefined,
      redeliveries: [],
      ...change,
    }),
  );
  return { ...group, progress: { groupId: group.groupId, ...summarizeProgress(partitions), partitions } };
}
