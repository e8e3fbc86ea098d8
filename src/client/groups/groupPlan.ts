/** The parts that the plans and results of all group actions share. */

import type { TopicPartition } from '../../base/kafka/topicPartition.ts';
import type { LocalizableText } from '../../base/localizer.ts';
import { type ActionResult, fromPartitionResults } from '../actionResult.ts';
import type { PartitionResults } from '../adminService.ts';
import { getClusterName } from '../clusterName.ts';
import type { ClusterService } from '../clusterService.ts';
import type { GroupDetail } from '../model.ts';

export interface GroupPlan {
  /** The cluster's name, or its addresses if it has no name. */
  readonly cluster: string;
  readonly groupId: string;
}

export function createGroupPlan({ profile }: Pick<ClusterService, 'profile'>, groupId: string): GroupPlan {
  return { cluster: getClusterName(profile) || profile.bootstrapServers.join(','), groupId };
}

/** Returns the committed offsets, or the start offsets of a share group, by partition. */
export function getTopicOffsets({ partitions }: GroupDetail, topic: string): ReadonlyMap<number, number> {
  const offsets = new Map<number, number>();
  for (const item of partitions) {
    const offset = item.committed ?? item.startOffset;
    if (item.topic === topic && offset !== undefined) offsets.set(item.partition, offset);
  }
  return offsets;
}

/** Returns the topics in which the group has a committed offset or a start offset. */
export function listOffsetTopics({ partitions }: GroupDetail): readonly string[] {
  const withOffset = partitions.filter((item) => (item.committed ?? item.startOffset) !== undefined);
  return [...new Set(withOffset.map(({ topic }) => topic))];
}

export function createOutdatedResult(groupId: string): ActionResult {
  return {
    status: 'outdated',
    reason: (l10n) => l10n.t('The group {0} or its topics changed in the meantime. Try again.', groupId),
  };
}

/** @throws {KafkaError} the first failure if no partition was changed, so that the caller can retry */
export function toOffsetsResult(
  results: PartitionResults<TopicPartition>,
  summary: LocalizableText,
): ActionResult {
  const [failure] = results.failures;
  if (failure !== undefined && results.items.length === 0) throw failure.error;
  return fromPartitionResults(results, summary);
}
