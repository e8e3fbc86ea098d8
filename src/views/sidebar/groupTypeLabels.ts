/**
 * Row texts, tooltip lines and context values that depend on the group type: classic, consumer, share or
 * streams.
 */

import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import { formatOffset } from '../../base/kafka/formatOffset.ts';
import { isPracticeClientId } from '../../base/kafka/practiceClientId.ts';
import type { TopicPartition } from '../../base/kafka/topicPartition.ts';
import { hasRemovableMembers } from '../../client/groups/members.ts';
import type { GroupDetail, GroupMember, GroupPartition, StreamsTasks } from '../../client/model.ts';
import { commaList, joinLabels } from './labels.ts';

export function groupTooltipLines(group: GroupDetail, l10n: FormattingLocalizer): readonly string[] {
  const { epoch, topology = [], members } = group;
  const revokingCount = members.filter((member) => (member.revoking?.length ?? 0) > 0).length;
  const internalTopics = topology.flatMap((subtopology) => [
    ...subtopology.repartitionTopics,
    ...subtopology.changelogTopics,
  ]);
  return [
    ...(epoch === undefined ? [] : [l10n.t('Epoch: {0}', epoch)]),
    ...(revokingCount === 0
      ? []
      : [l10n.t('Members that still have to revoke partitions: {0}', revokingCount)]),
    ...(topology.length === 0 ? [] : [l10n.t('Subtopologies: {0}', topology.length)]),
    ...(internalTopics.length === 0 ? [] : [l10n.t('Internal topics: {0}', internalTopics.join(', '))]),
  ];
}

export function memberTooltipLines(member: GroupMember, l10n: FormattingLocalizer): readonly string[] {
  const { epoch, revoking = [], subscribedPattern, isClassic, endpoint } = member;
  return [
    ...(epoch === undefined ? [] : [l10n.t('Epoch: {0}', epoch)]),
    ...revoking.map(({ topic, partitions }) => l10n.t('Revoking {0} of {1}', commaList(partitions), topic)),
    ...(subscribedPattern === undefined
      ? []
      : [l10n.t('Subscribed to the regular expression {0}', subscribedPattern)]),
    ...(isClassic === true ? [l10n.t('Uses the classic protocol')] : []),
    ...(endpoint === undefined ? [] : [l10n.t('Endpoint {0}', endpoint)]),
  ];
}

/** Describes the tasks of a Kafka Streams member. */
export function streamsTaskTexts(
  { active, standby, warmup }: StreamsTasks,
  l10n: FormattingLocalizer,
): readonly string[] {
  const parts = [
    active.length === 0 ? undefined : l10n.t('active {0}', active.join(', ')),
    standby.length === 0 ? undefined : l10n.t('standby {0}', standby.join(', ')),
    warmup.length === 0 ? undefined : l10n.t('warm-up {0}', warmup.join(', ')),
  ].filter((part) => part !== undefined);
  return parts.length === 0 ? [l10n.t('no task')] : [joinLabels(parts)];
}

/**
 * Describes the group's position in a partition. A share group has a start offset instead of a committed
 * offset.
 */
export function positionText(
  group: GroupDetail,
  { committed, startOffset }: GroupPartition,
  l10n: FormattingLocalizer,
): string {
  if (group.type === 'share') {
    return startOffset === undefined
      ? l10n.t('no start offset')
      : l10n.t('start offset {0}', String(startOffset));
  }
  return committed === undefined
    ? l10n.t('no committed offset')
    : l10n.t('committed {0}', formatOffset(committed));
}

/** In a share group, one partition can be assigned to several members. */
export function isAssignedTo({ assignment }: GroupMember, { topic, partition }: TopicPartition): boolean {
  return assignment.some((assigned) => assigned.topic === topic && assigned.partitions.includes(partition));
}

/** Adds `.fixed` if Kafka cannot remove the member, which hides Remove Member from its menu. */
export function memberContext(group: GroupDetail, member: GroupMember): string {
  const kind = isPracticeClientId(member.clientId) ? 'practiceMember' : 'member';
  return hasRemovableMembers(group) ? kind : `${kind}.fixed`;
}

export function groupContext(group: GroupDetail): string {
  return hasRemovableMembers(group) ? 'group' : 'group.fixed';
}
