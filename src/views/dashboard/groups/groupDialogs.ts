/** The Delete Offsets, Remove Member and Delete Group dialogs. */

import type { Localizer } from '../../../base/localizer.ts';
import { formatNameList } from '../../../client/actionResult.ts';
import { describeClusterResult, prefixClusterName } from '../../../client/clusterName.ts';
import { isGroupInUse } from '../../../client/groups/changeEmptyGroup.ts';
import {
  deleteStoppedGroups,
  executeGroupDeletion,
  planGroupDeletion,
} from '../../../client/groups/deleteGroup.ts';
import { executeOffsetDeletion, planOffsetDeletion } from '../../../client/groups/deleteOffsets.ts';
import { createGroupPlan } from '../../../client/groups/groupPlan.ts';
import { assignMemberNames, hasRemovableMembers } from '../../../client/groups/members.ts';
import { executeMemberRemoval } from '../../../client/groups/removeMembers.ts';
import type { GroupDetail, GroupMember, GroupPartition } from '../../../client/model.ts';
import { describeTemporaryGroups } from '../../../cluster/diagnosis/progress/describeProgress.ts';
import {
  type FoldedGroupSource,
  readFoldedGroups,
} from '../../../services/clusters/live/readFoldedGroups.ts';
import type { ProgramNames } from '../../../services/flow/programNames.ts';
import type { HostDialogs } from '../host/dashboardHost.ts';
import { confirmGroupPlan } from './confirmGroupPlan.ts';
import { type GroupTarget, pickGroupTopic } from './groupTarget.ts';
import { executeWhenEmpty } from './withGroupWait.ts';

/** Deletes the group's offsets for one topic. Its offsets for other topics remain. */
export async function deleteOffsets(
  host: HostDialogs,
  { service, group, topic: requestedTopic }: GroupTarget,
): Promise<void> {
  const { l10n } = host;
  const detail = await host.loadForPrompt(service.describeGroup(group));
  if (detail === undefined) return;
  const isShareGroup = detail.type === 'share';
  const committedPartitions = detail.partitions.filter((partition) => currentOffset(partition) !== undefined);
  const title = l10n.t('Delete Offsets of {0}', group);
  const topic =
    requestedTopic ??
    (await pickGroupTopic(host, service, { ...detail, partitions: committedPartitions }, title));
  if (topic === undefined) return;
  const plan = planOffsetDeletion(service, detail, topic);
  // A share group's offset is unknown while the partition has no leader.
  if (plan.partitions.length === 0 && !isShareGroup) {
    void host.notify('info', l10n.t('{0} has no offsets for topic {1}.', group, topic));
    return;
  }
  const action = l10n.t('Delete');
  const question = isShareGroup
    ? l10n.t('Delete the start offsets of {0} for topic {1}?', group, topic)
    : l10n.t('Delete the committed offsets of {0} for topic {1}?', group, topic);
  const consequence = isShareGroup
    ? l10n.t('When its consumers start again, share.auto.offset.reset determines where they start.')
    : l10n.t('When its consumers start again, auto.offset.reset determines where they start.');
  if (!(await confirmGroupPlan(host, plan, { question, consequence, action }))) return;
  // Consumers of other topics can keep running, so the first attempt does not wait.
  const result = await executeOffsetDeletion(service, plan).catch((error: unknown) => {
    if (!isGroupInUse(error)) throw error;
    return executeWhenEmpty(host, { service, group }, () => executeOffsetDeletion(service, plan));
  });
  if (result !== undefined) void host.notify(...describeClusterResult(result, service.profile, l10n));
}

export async function removeMember(
  host: HostDialogs,
  { service, group, member }: GroupTarget,
  programs?: ProgramNames,
): Promise<void> {
  const { l10n } = host;
  const described = await host.loadForPrompt(service.describeGroup(group));
  if (described === undefined) return;
  const detail = programs?.addPrograms(described) ?? described;
  const { members } = detail;
  if (members.length === 0) return void host.notify('info', l10n.t('{0} has no members.', group));
  if (!hasRemovableMembers(detail)) {
    const message = l10n.t(
      'Kafka does not remove members of this kind of group. Stop the application instead.',
    );
    return void host.notify('warning', message);
  }
  const names = assignMemberNames(detail.members);
  const getName = ({ memberId }: GroupMember): string => names.get(memberId) ?? memberId;
  const items = members.map((value) => ({
    label: getName(value),
    description: describeAssignment(value, l10n),
    detail: `${l10n.t('Client {0} at {1}', value.clientId, value.host)} · ${value.groupInstanceId ?? value.memberId}`,
    value,
  }));
  items.sort((a, b) => a.label.localeCompare(b.label, undefined, { numeric: true }));
  const title = l10n.t('Remove Member from {0}', group);
  const selected = members.find(({ memberId }) => memberId === member) ?? (await host.pick(items, { title }));
  if (selected === undefined) return;
  const action = l10n.t('Remove');
  const question = l10n.t('Remove {0} from {1}?', getName(selected), group);
  const effect = l10n.t(
    'Its partitions are assigned to the other members. If the consumer is still running, it rejoins the group automatically.',
  );
  const consequence = [describeAssignment(selected, l10n), effect].filter(Boolean).join('\n\n');
  const plan = { ...createGroupPlan(service, group), member: selected, name: getName(selected) };
  if (!(await confirmGroupPlan(host, plan, { question, consequence, action }))) return;
  void host.notify(
    ...describeClusterResult(await executeMemberRemoval(service, plan), service.profile, l10n),
  );
}

function describeAssignment({ assignment }: GroupMember, l10n: Localizer): string {
  const names = assignment.flatMap(({ topic, partitions }) =>
    partitions.map((partition) => `${topic}-${partition}`),
  );
  return formatNameList(names, l10n);
}

export async function deleteGroup(host: HostDialogs, { service, group }: GroupTarget): Promise<void> {
  const { l10n } = host;
  const detail = await service.describeGroup(group);
  const plan = planGroupDeletion(service, detail);
  const action = l10n.t('Delete');
  const question = l10n.t('Delete consumer group {0}?', group);
  const consequence =
    detail.type === 'share'
      ? l10n.t(
          'Its start offsets are deleted. When its consumers start again, share.auto.offset.reset determines where they start.',
        )
      : l10n.t(
          'Its committed offsets are deleted. When its consumers start again, auto.offset.reset determines where they start.',
        );
  if (!(await confirmGroupPlan(host, plan, { question, consequence, action }))) return;
  const result = await executeWhenEmpty(host, { service, group }, () => executeGroupDeletion(service, plan));
  if (result !== undefined) void host.notify(...describeClusterResult(result, service.profile, l10n));
}

/** Deletes the groups of a folded row. It never waits for a consumer, and never removes a member. */
export async function deleteTemporaryGroups(
  host: HostDialogs,
  service: GroupTarget['service'],
  live: FoldedGroupSource,
  groupIds: readonly string[],
): Promise<void> {
  const { l10n } = host;
  const folded = await readFoldedGroups(live, groupIds);
  if (folded.length === 0)
    return void host.notify(
      'info',
      l10n.t('Nothing was deleted. These groups are no longer known to be stopped.'),
    );
  if (live.focus.isReadingCode)
    return void host.notify(
      'info',
      l10n.t(
        'Nothing was deleted. Eddy is still checking whether your code uses these groups. Try again in a moment.',
      ),
    );
  const groups = await pickOwnGroups(host, service, folded);
  const [first] = groups;
  if (first === undefined) return;
  const names = formatNameList(
    groups.map(({ groupId }) => groupId),
    l10n,
  );
  const caveat = l10n.t(
    'Only their IDs suggest that they are temporary. An application that uses one again loses its position.',
  );
  const texts = {
    question: l10n.t('Delete {0}?', describeTemporaryGroups(groups.length, l10n)),
    consequence: `${l10n.t('These groups and all their offsets are deleted: {0}', names)}\n\n${caveat}`,
    action: l10n.t('Delete'),
  };
  if (!(await confirmGroupPlan(host, createGroupPlan(service, first.groupId), texts))) return;
  void host.notify(
    ...describeClusterResult(await deleteStoppedGroups(service, groups), service.profile, l10n),
  );
}

/** A preview names only the first groups. Other people use a remote cluster too, so it has no selection. */
async function pickOwnGroups(
  host: HostDialogs,
  { profile }: GroupTarget['service'],
  groups: readonly GroupDetail[],
): Promise<readonly GroupDetail[]> {
  const items = groups.map((group) => ({
    label: group.groupId,
    value: group,
    isSelected: !profile.isRemote,
  }));
  const title = profile.isRemote
    ? host.l10n.t('Select the groups to delete. Some may belong to other teams.')
    : host.l10n.t('Select the groups to delete');
  return (await host.pickMany(items, { title: prefixClusterName(title, profile) })) ?? [];
}

/** Returns the committed offset, or the start offset for a share group. */
function currentOffset(partition: GroupPartition | undefined): number | undefined {
  return partition?.committed ?? partition?.startOffset;
}
