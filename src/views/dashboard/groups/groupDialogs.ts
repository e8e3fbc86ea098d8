/** The Delete Offsets, Remove Member and Delete Group dialogs. */
import { deleteTopicOffsets } from '../../../client/admin/groupOffsets.ts';
import { toKafkaError } from '../../../client/errors.ts';
import { changeEmptyGroup, type GroupChange } from '../../../client/groups/changeEmptyGroup.ts';
import { isRemovable } from '../../../client/groups/members.ts';
import type { GroupDetail, GroupPartition } from '../../../client/model.ts';
import type { HostDialogs } from '../host/dashboardHost.ts';
import { type GroupTarget, pickGroupTopic } from './groupTarget.ts';
import { withGroupWait } from './withGroupWait.ts';

/** Deletes the group's offsets for one topic. Its offsets for other topics remain. */
export async function deleteOffsets(
  host: HostDialogs,
  { service, group, topic: requestedTopic }: GroupTarget,
): Promise<void> {
  const { l10n } = host;
  const detail = await service.describeGroup(group);
  const isShareGroup = detail.type === 'share';
  const committedPartitions = detail.partitions.filter((partition) => currentOffset(partition) !== undefined);
  const title = l10n.t('Delete Offsets of {0}', group);
  const topic =
    requestedTopic ?? (await pickGroupTopic(host, { ...detail, partitions: committedPartitions }, title));
  if (topic === undefined) return;
  const action = l10n.t('Delete');
  const question = isShareGroup
    ? l10n.t('Delete the start offsets of {0} for topic {1}?', group, topic)
    : l10n.t('Delete the committed offsets of {0} for topic {1}?', group, topic);
  const consequence = isShareGroup
    ? l10n.t('When its consumers start again, share.auto.offset.reset determines where they start.')
    : l10n.t('When its consumers start again, auto.offset.reset determines where they start.');
  if (
    (await host.confirm({
      severity: 'warning',
      message: question,
      detail: consequence,
      actions: [action],
    })) !== action
  )
    return;
  try {
    await deleteTopicOffsets(service, detail, topic);
  } catch (error) {
    const { name } = toKafkaError(error);
    if (name !== 'NON_EMPTY_GROUP' && name !== 'GROUP_SUBSCRIBED_TO_TOPIC') throw error;
    await deleteWhenEmpty(host, { service, group }, (current) => deleteTopicOffsets(service, current, topic));
  }
}

export async function removeMember(
  host: HostDialogs,
  { service, group, member }: GroupTarget,
): Promise<void> {
  const { l10n } = host;
  const detail = await service.describeGroup(group);
  const members = detail.members.filter((candidate) => isRemovable(detail, candidate));
  if (members.length === 0 && detail.members.length > 0) {
    const message = l10n.t(
      'Kafka does not remove members of this kind of group. Stop the application instead.',
    );
    await host.confirm({ severity: 'warning', message, actions: [] });
    return;
  }
  const items = members.map((value) => ({ label: value.clientId, description: value.host, value }));
  const title = l10n.t('Remove Member from {0}', group);
  const selected = members.find(({ memberId }) => memberId === member) ?? (await host.pick(items, { title }));
  if (selected === undefined) return;
  const action = l10n.t('Remove');
  const question = l10n.t('Remove {0} from {1}?', selected.clientId, group);
  const consequence = l10n.t(
    'Its partitions are assigned to the other members. If the consumer is still running, it rejoins the group automatically.',
  );
  if (
    (await host.confirm({
      severity: 'warning',
      message: question,
      detail: consequence,
      actions: [action],
    })) !== action
  )
    return;
  const { memberId, groupInstanceId } = selected;
  const [failed] = await service.admin.removeMembers(group, [{ memberId, groupInstanceId }]);
  if (failed !== undefined) throw failed.error;
}

export async function deleteGroup(host: HostDialogs, { service, group }: GroupTarget): Promise<void> {
  const { l10n } = host;
  const { type } = await service.describeGroup(group);
  const action = l10n.t('Delete');
  const question = l10n.t('Delete consumer group {0}?', group);
  const detail =
    type === 'share'
      ? l10n.t(
          'Its start offsets are deleted. When its consumers start again, share.auto.offset.reset determines where they start.',
        )
      : l10n.t(
          'Its committed offsets are deleted. When its consumers start again, auto.offset.reset determines where they start.',
        );
  if ((await host.confirm({ severity: 'warning', message: question, detail, actions: [action] })) !== action)
    return;
  await deleteWhenEmpty(host, { service, group }, async () => {
    const error = (await service.admin.deleteGroups([group])).get(group);
    if (error !== undefined) throw error;
  });
}

async function deleteWhenEmpty(
  host: HostDialogs,
  { service, group }: GroupTarget,
  runDeletion: (current: GroupDetail) => Promise<void>,
): Promise<void> {
  const change: GroupChange<'deleted'> = {
    async apply(current) {
      await runDeletion(current);
      return 'deleted';
    },
  };
  await withGroupWait(host, group, (options) => changeEmptyGroup(service, group, change, options));
}

/** Returns the committed offset, or the start offset for a share group. */
function currentOffset(partition: GroupPartition | undefined): number | undefined {
  return partition?.committed ?? partition?.startOffset;
}
