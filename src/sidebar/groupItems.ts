/** Builds the consumer group rows, with their members, assigned partitions and lag. */

import type { FormattingLocalizer } from '../base/formattingLocalizer.ts';
import { totalLag } from '../client/groups/lag.ts';
import { shortClientId } from '../client/groups/members.ts';
import type { Stall } from '../client/groups/stallDetector.ts';
import type { GroupDetail, GroupMember, GroupPartition } from '../client/model.ts';
import type { GroupSnapshot } from '../clusters/live/clusterSnapshot.ts';
import { type BlockedPartition, findBlockedPartition } from '../clusters/live/transactionSnapshot.ts';
import {
  groupContext,
  groupTooltipLines,
  isAssignedTo,
  memberContext,
  memberTooltipLines,
  positionText,
  streamsTaskTexts,
} from './groupTypeLabels.ts';
import { asOfText, commaList, joinLabels, membersText } from './labels.ts';
import { knownLagText, lagText, lagTooltipLines, stallTooltipLines } from './lagLabels.ts';
import { appendWaitText, transactionWaitText } from './transactionLabels.ts';
import type { TreeNode } from './tree.ts';

/** @param blockedPartitions Partitions in which an open transaction blocks `read_committed` consumers. */
export function groupNode(
  group: GroupSnapshot,
  blockedPartitions: readonly BlockedPartition[],
  allStalls: readonly Stall[],
  l10n: FormattingLocalizer,
): TreeNode {
  const { groupId, members } = group;
  const total = totalLag(group.partitions);
  const idleCount = members.filter((member) => isIdle(group, member)).length;
  const isLastKnown = group.lastKnown === true;
  const waitText =
    members.length === 0
      ? undefined
      : transactionWaitText(findBlockedPartition(group.partitions, blockedPartitions), l10n);
  // A group without members is stopped, not stuck.
  const stalls = members.length === 0 ? [] : allStalls.filter((stall) => stall.groupId === groupId);
  const descriptionParts = [
    stalls.length === 0 ? undefined : l10n.t('not committing'),
    knownLagText(total, l10n),
    groupTypeText(group, l10n),
    group.failure === undefined ? membersText(members.length, l10n) : unknownMembersText(group.failure, l10n),
    idleCount === 0 ? undefined : l10n.t('{0} idle', l10n.count(idleCount)),
    waitText,
  ];
  const unassignedPartitions = group.partitions.filter((partition) => partition.memberId === undefined);
  return {
    id: `group ${groupId}`,
    target: { group: groupId },
    view: {
      label: groupId,
      description: joinLabels([...descriptionParts, notableStateText(group, l10n)]),
      tooltip: appendWaitText(groupTooltip(group, idleCount, stalls, l10n), waitText),
      icon: isLastKnown ? 'history' : stateIcon(group.state),
      ...(stalls.length === 0 ? {} : { icon: 'warning', color: 'list.warningForeground' }),
      ...(isLastKnown ? { color: 'disabledForeground' } : {}),
      context: groupContext(group),
      collapsible: group.failure === undefined ? 'collapsed' : 'none',
      accessibilityLabel: joinLabels([
        l10n.t('group {0}', groupId),
        stateText(group, l10n),
        ...descriptionParts,
      ]),
    },
    children: [
      ...members.toSorted(compareMembers).map((member) => memberNode(group, member, l10n)),
      ...unassignedPartitions.map((partition) => lagNode(group, partition, l10n)),
    ],
  };
}

function stateText({ state, lastKnown }: GroupSnapshot, l10n: FormattingLocalizer): string {
  return lastKnown === true ? l10n.t('last known: {0}', state) : state;
}

/**
 * Omits Stable and Empty, which the member count already implies. If the coordinator is not responding,
 * returns the age of the data instead.
 */
export function notableStateText(group: GroupSnapshot, l10n: FormattingLocalizer): string | undefined {
  const { state, lastKnown, at } = group;
  if (lastKnown === true) return at === undefined ? stateText(group, l10n) : asOfText(at, l10n);
  return state === 'Stable' || state === 'Empty' ? undefined : state;
}

function unknownMembersText(
  { name }: NonNullable<GroupDetail['failure']>,
  l10n: FormattingLocalizer,
): string {
  return name === 'GROUP_AUTHORIZATION_FAILED'
    ? l10n.t('members unknown: needs Describe on the group')
    : l10n.t('members unknown');
}

/** Returns undefined for ordinary consumer groups. */
function groupTypeText({ type }: GroupSnapshot, l10n: FormattingLocalizer): string | undefined {
  if (type === 'share') return l10n.t('share group');
  return type === 'streams' ? l10n.t('Kafka Streams') : undefined;
}

function groupTooltip(
  group: GroupSnapshot,
  idleCount: number,
  stalls: readonly Stall[],
  l10n: FormattingLocalizer,
): string {
  return [
    group.state === '' ? group.groupId : l10n.t('Group {0}: {1}', group.groupId, group.state),
    ...stallTooltipLines(stalls, l10n),
    ...(group.lastKnown === true
      ? [l10n.t('The group coordinator is not responding. This is the last known state.')]
      : []),
    l10n.t('Coordinator: broker {0}', group.coordinator),
    ...groupTooltipLines(group, l10n),
    ...(group.protocol === '' ? [] : [l10n.t('Assignor: {0}', group.protocol)]),
    ...(group.members.length === 0 ? [group.failure?.message ?? l10n.t('No active consumers.')] : []),
    ...(idleCount === 0
      ? []
      : [l10n.t('Idle members: {0}. The group has more consumers than partitions.', idleCount)]),
    ...lagTooltipLines(group.partitions, l10n),
  ].join('\n');
}

function stateIcon(state: string): string {
  switch (state) {
    case 'Stable':
      return 'pass';
    case 'Empty':
    case 'Dead':
      return 'circle-slash';
    case '': // ListGroups returns the state only in Kafka 2.6 and later.
      return 'question';
    default:
      return 'sync';
  }
}

/** Members have no assignment during a rebalance, so a member counts as idle only if the group is stable. */
function isIdle(group: GroupDetail, member: GroupMember): boolean {
  const { standby = [], warmup = [] } = member.tasks ?? {};
  return group.state === 'Stable' && member.assignment.length + standby.length + warmup.length === 0;
}

function compareMembers(a: GroupMember, b: GroupMember): number {
  return a.clientId === b.clientId ? (a.memberId < b.memberId ? -1 : 1) : a.clientId < b.clientId ? -1 : 1;
}

function memberNode(group: GroupDetail, member: GroupMember, l10n: FormattingLocalizer): TreeNode {
  const assignedPartitions = group.partitions.filter((partition) => isAssignedTo(member, partition));
  const isMemberIdle = isIdle(group, member);
  const descriptionParts =
    member.tasks === undefined
      ? memberDescription(assignedPartitions, isMemberIdle, l10n)
      : streamsTaskTexts(member.tasks, l10n);
  return {
    id: `member ${group.groupId} ${member.memberId}`,
    target: { group: group.groupId, member: member.memberId },
    view: {
      label: shortClientId(member.clientId),
      description: joinLabels(descriptionParts),
      tooltip: [
        member.memberId,
        l10n.t('Client {0} at {1}', member.clientId, member.host),
        ...memberTooltipLines(member, l10n),
      ].join('\n'),
      icon: isMemberIdle ? 'debug-pause' : assignedPartitions.length === 0 ? 'sync' : 'person',
      context: memberContext(group, member),
      collapsible: assignedPartitions.length === 0 ? 'none' : 'collapsed',
      accessibilityLabel: joinLabels([
        l10n.t('consumer {0}', shortClientId(member.clientId)),
        ...descriptionParts,
      ]),
    },
    children: assignedPartitions.map((partition) => lagNode(group, partition, l10n)),
  };
}

function memberDescription(
  assignedPartitions: readonly GroupPartition[],
  isMemberIdle: boolean,
  l10n: FormattingLocalizer,
): readonly (string | undefined)[] {
  const [first, ...others] = assignedPartitions;
  if (first === undefined) {
    return [isMemberIdle ? l10n.t('idle: no partition assigned') : l10n.t('waiting for partitions')];
  }
  const partitions =
    others.length === 0
      ? l10n.t('partition {0}', first.partition)
      : l10n.t('partitions {0}', commaList(assignedPartitions.map((partition) => partition.partition)));
  return [knownLagText(totalLag(assignedPartitions), l10n), partitions];
}

function lagNode(group: GroupDetail, partition: GroupPartition, l10n: FormattingLocalizer): TreeNode {
  const { topic, end } = partition;
  const position = partition.committed ?? partition.startOffset;
  const total = totalLag([partition]);
  const offsetTexts = [
    positionText(group, partition, l10n),
    end === undefined ? l10n.t('no leader') : l10n.t('end offset {0}', String(end)),
    partition.memberId === undefined ? l10n.t('no consumer') : undefined,
  ];
  const descriptionParts =
    position === undefined || end === undefined
      ? offsetTexts.slice(0, 2)
      : [lagText(total, l10n), l10n.t('{0} of {1}', String(position), String(end))];
  const hasOtherTopics = group.partitions.some((other) => other.topic !== topic);
  const label = l10n.t('Partition {0}', partition.partition);
  return {
    id: `lag ${group.groupId} ${topic}/${partition.partition}`,
    target: { group: group.groupId, topic, partition: partition.partition },
    view: {
      label,
      description: joinLabels([...descriptionParts, hasOtherTopics ? topic : undefined]),
      tooltip: [
        `${topic}, ${label}`,
        // The notes below explain removed messages and offsets beyond the end, so this line omits them.
        lagText({ ...total, removed: 0, beyondEnd: 0 }, l10n),
        ...offsetTexts.filter((text) => text !== undefined),
        ...lagTooltipLines([partition], l10n),
      ].join('\n'),
      icon: 'list-ordered',
      context: 'groupPartition',
      collapsible: 'none',
      accessibilityLabel: joinLabels([label, lagText(total, l10n), ...offsetTexts, topic]),
    },
    children: [],
  };
}
