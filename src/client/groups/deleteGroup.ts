/** Plans and executes the deletion of a group of any type. It needs no partition leader. */

import { toPartitionKey } from '../../base/kafka/topicPartition.ts';
import { type ActionResult, toActionResult } from '../actionResult.ts';
import type { AdminService } from '../adminService.ts';
import type { ClusterService } from '../clusterService.ts';
import { localError } from '../errors.ts';
import type { GroupDetail } from '../model.ts';
import { createGroupPlan, createOutdatedResult, type GroupPlan } from './groupPlan.ts';
import { evictMembers } from './removeMembers.ts';
import { requireNoAbsentConsumers } from './stoppedMembers.ts';

type DeletionService = Pick<ClusterService, 'describeGroup'> & {
  readonly admin: Pick<AdminService, 'removeMembers' | 'deleteGroups'>;
};

export interface GroupDeletionPlan extends GroupPlan {
  /** The topics that the group reads. Their offsets cannot be restored. */
  readonly topics: readonly string[];
}

export function planGroupDeletion(service: ClusterService, group: GroupDetail): GroupDeletionPlan {
  const topics = new Set(group.partitions.map(({ topic }) => topic));
  return { ...createGroupPlan(service, group.groupId), topics: [...topics] };
}

/**
 * The plan is outdated if the group has begun to read another topic.
 * @throws {KafkaError} `NON_EMPTY_GROUP`, `MEMBER_MAY_REJOIN` or `GROUP_ID_NOT_FOUND`
 */
export async function executeGroupDeletion(
  service: DeletionService & Pick<ClusterService, 'eddy'>,
  { groupId, topics }: GroupDeletionPlan,
): Promise<ActionResult> {
  await requireNoAbsentConsumers(service, groupId);
  const { partitions } = await service.describeGroup(groupId);
  if (partitions.some(({ topic }) => !topics.includes(topic))) return createOutdatedResult(groupId);
  const error = (await service.admin.deleteGroups([groupId])).get(groupId);
  if (error !== undefined) throw error;
  return { status: 'done', summary: (l10n) => l10n.t('Deleted consumer group {0}.', groupId) };
}

/**
 * Deletes groups that had stopped at the time of a preview. The preview is outdated if one of them has
 * a member or a new commit. Kafka would delete the group of a running consumer that is not a member.
 * @throws {KafkaError} if a group cannot be described, or one of its consumers may still rejoin
 */
export async function deleteStoppedGroups(
  service: Pick<ClusterService, 'describeGroups' | 'admin' | 'eddy'>,
  groups: readonly GroupDetail[],
): Promise<ActionResult> {
  for (const { groupId } of groups) await requireNoAbsentConsumers(service, groupId);
  const previews = new Map(groups.map((group) => [group.groupId, group]));
  const current = await service.describeGroups({ groupIds: new Set(previews.keys()), omitsLag: true });
  for (const group of current) {
    if (group.failure !== undefined) throw localError('NOT_COMPLETED', group.failure.message);
    if (hasResumed(group, previews.get(group.groupId))) return createOutdatedResult(group.groupId);
  }
  const groupIds = current.map(({ groupId }) => groupId);
  const errors = await service.admin.deleteGroups(groupIds);
  const deleted = groupIds.filter((groupId) => !errors.has(groupId));
  const failures = [...errors]
    .filter(([, error]) => error.name !== 'GROUP_ID_NOT_FOUND')
    .map(([name, error]) => ({ name, error }));
  return toActionResult(deleted, failures, (l10n) => l10n.t('Consumer groups deleted: {0}.', deleted.length));
}

function hasResumed({ members, partitions }: GroupDetail, previous: GroupDetail | undefined): boolean {
  if (members.length > 0) return true;
  const commits = new Map(previous?.partitions.map((item) => [toPartitionKey(item), item.committed]));
  return partitions.some((item) => item.committed !== commits.get(toPartitionKey(item)));
}

/**
 * Deletes the group of the example or a lesson, even if a killed consumer's session has not expired yet.
 * Returns false if the group does not exist.
 */
export async function deletePracticeGroup(service: DeletionService, groupId: string): Promise<boolean> {
  const group = await service.describeGroup(groupId);
  await evictMembers(service, group, group.members);
  const error = (await service.admin.deleteGroups([groupId])).get(groupId);
  if (error !== undefined && error.name !== 'GROUP_ID_NOT_FOUND') throw error;
  return error === undefined;
}
