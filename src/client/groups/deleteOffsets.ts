/** Plans and executes the deletion of a group's offsets in one topic. It needs no partition leader. */

import type { LocalizableText } from '../../base/localizer.ts';
import type { ActionResult } from '../actionResult.ts';
import type { ClusterService } from '../clusterService.ts';
import type { GroupDetail, GroupPartition } from '../model.ts';
import {
  createGroupPlan,
  createOutdatedResult,
  type GroupPlan,
  getTopicOffsets,
  toOffsetsResult,
} from './groupPlan.ts';
import { requireNoAbsentConsumers } from './stoppedMembers.ts';

export interface OffsetDeletionPlan extends GroupPlan {
  readonly topic: string;
  /** The partitions that have an offset. A deleted offset cannot be restored. */
  readonly partitions: readonly GroupPartition[];
}

export function planOffsetDeletion(
  service: ClusterService,
  group: GroupDetail,
  topic: string,
): OffsetDeletionPlan {
  const offsets = getTopicOffsets(group, topic);
  const partitions = group.partitions.filter((item) => item.topic === topic && offsets.has(item.partition));
  return { ...createGroupPlan(service, group.groupId), topic, partitions };
}

/**
 * The plan is outdated if the set of partitions with an offset has changed. A newer offset in a planned
 * partition is expected, because consumers commit when they stop.
 * @throws {KafkaError} an error for which `isGroupInUse` is true, if consumers may still use the offsets
 */
export async function executeOffsetDeletion(
  service: ClusterService,
  { groupId, topic, partitions }: OffsetDeletionPlan,
): Promise<ActionResult> {
  await requireNoAbsentConsumers(service, groupId, topic);
  const group = await service.describeGroup(groupId);
  const current = getTopicOffsets(group, topic);
  const isCurrent =
    current.size === partitions.length && partitions.every(({ partition }) => current.has(partition));
  if (!isCurrent) return createOutdatedResult(groupId);
  const summary: LocalizableText = (l10n) =>
    l10n.t('Deleted the offsets of {0} for topic {1}.', groupId, topic);
  if (group.type !== 'share')
    return toOffsetsResult(await service.admin.deleteGroupOffsets(groupId, partitions), summary);
  await service.admin.deleteShareOffsets(groupId, [topic]);
  return { status: 'done', summary };
}
