/** Builds the consumer group rows, with their members, assigned partitions and lag. */

import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import { formatOffset } from '../../base/kafka/formatOffset.ts';
import { shortenNames } from '../../base/text/shortenNames.ts';
import { listUnsubscribedTopics, narrowProgress } from '../../client/groups/groupsOfTopic.ts';
import { getMemberName } from '../../client/groups/members.ts';
import type { GroupDetail, GroupMember, GroupPartition } from '../../client/model.ts';
import { isSamePartition } from '../../cluster/diagnosis/clusterState.ts';
import { isElectionGroup } from '../../cluster/diagnosis/isElectionGroup.ts';
import { needsAttention } from '../../cluster/diagnosis/progress/needsAttention.ts';
import type { PolledGroup } from '../../services/clusters/live/clusterSnapshot.ts';
import { groupLinkNodes } from './groupLinks.ts';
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
import {
  noteText,
  outsideLogTexts,
  progressIcon,
  progressRowTexts,
  progressTexts,
  progressTooltipLines,
  shortProgressTexts,
} from './lagLabels.ts';
import { withShortLabel } from './shortenRows.ts';
import { type TreeNode, withChildren } from './tree.ts';

type LagNodeBuilder = (partitions: readonly GroupPartition[]) => readonly TreeNode[];

/** Leaves room for the partition and its lag at the side bar's default width. */
const maxTopicLength = 18;

export function groupNode(group: PolledGroup, l10n: FormattingLocalizer): TreeNode {
  if (group.isPending) return pendingGroupNode(group, l10n);
  if (isElectionGroup(group) && group.failure === undefined) return electionGroupNode(group, l10n);
  const { groupId, members, progress = group.lastWarning, failure } = group;
  const idleCount = members.filter((member) => isIdle(group, member)).length;
  const idleText = idleCount === 0 ? undefined : l10n.t('{0} idle', l10n.count(idleCount));
  const oldTopics = listUnsubscribedTopics(group);
  const partitions = group.partitions.filter(({ topic }) => !oldTopics.includes(topic));
  const details = [
    ...(failure === undefined ? progressRowTexts(progress, partitions, l10n) : []),
    groupTypeText(group, l10n),
    failure === undefined ? membersText(members.length, l10n) : unknownMembersText(failure, l10n),
    idleText,
    group.program,
  ];
  const facts =
    failure === undefined
      ? [...shortProgressTexts(progress, l10n), ...outsideLogTexts(partitions, l10n), idleText]
      : [unknownMembersText(failure, l10n)];
  const notableState = notableStateText(group, l10n);
  const row: Omit<TreeNode, 'children'> = {
    id: `group ${groupId}`,
    target: { group: groupId },
    view: {
      label: groupId,
      description: joinLabels([...facts, notableState, group.program]),
      get tooltip() {
        return groupTooltip({ ...group, partitions }, joinLabels([...details, notableState]), l10n);
      },
      ...(group.lastKnown === true && group.lastWarning === undefined
        ? { icon: 'history', color: 'disabledForeground' }
        : progressIcon(progress)),
      context: groupContext(group),
      command: 'eddy.panel.open',
      argument: { view: 'groups', group: group.groupId, preserveFocus: true },
      collapsible: group.failure === undefined ? 'collapsed' : 'none',
      accessibilityLabel: joinLabels([
        l10n.t('group {0}', groupId),
        group.lastKnown === true ? lastKnownText(group, l10n) : notableState,
        ...details,
        noteText(progress, l10n),
      ]),
    },
  };
  return withChildren(row, () => {
    const unassignedPartitions = partitions.filter((partition) => partition.memberId === undefined);
    const lagNodes = createLagNodeBuilder(group, l10n);
    return [
      ...groupLinkNodes(group, l10n),
      ...members.toSorted(compareMembers).map((member) => memberNode(group, member, lagNodes, l10n)),
      ...lagNodes(unassignedPartitions),
      ...oldOffsetNodes(group, oldTopics, lagNodes, l10n),
    ];
  });
}

/** The row has no lag, and no rows for members, because they own no partitions. */
function electionGroupNode(group: PolledGroup, l10n: FormattingLocalizer): TreeNode {
  const { groupId, members, protocolType } = group;
  const description = joinLabels([
    l10n.t('election group'),
    membersText(members.length, l10n),
    notableStateText(group, l10n),
  ]);
  const explanation = l10n.t('This group only coordinates its members (protocol type: {0}).', protocolType);
  return {
    id: `group ${groupId}`,
    target: { group: groupId },
    view: {
      label: groupId,
      description,
      tooltip: [explanation, ...members.map(getMemberName)].join('\n'),
      icon: 'organization',
      context: groupContext(group),
      collapsible: 'none',
      accessibilityLabel: joinLabels([l10n.t('group {0}', groupId), description]),
    },
    children: [],
  };
}

function pendingGroupNode(group: PolledGroup, l10n: FormattingLocalizer): TreeNode {
  const description = l10n.t('not loaded yet');
  return {
    id: `group ${group.groupId}`,
    target: { group: group.groupId },
    view: {
      label: group.groupId,
      description,
      ...progressIcon(undefined),
      context: groupContext(group),
      command: 'eddy.panel.open',
      argument: { view: 'groups', group: group.groupId, preserveFocus: true },
      collapsible: 'none',
      accessibilityLabel: joinLabels([l10n.t('group {0}', group.groupId), description]),
    },
    children: [],
  };
}

function oldOffsetNodes(
  group: GroupDetail,
  topics: readonly string[],
  lagNodes: LagNodeBuilder,
  l10n: FormattingLocalizer,
): readonly TreeNode[] {
  if (topics.length === 0) return [];
  const label = l10n.t('Old offsets');
  const description = topics.join(', ');
  const summary = joinLabels([label, description, l10n.t('not subscribed')]);
  const partitions = group.partitions.filter(({ topic }) => topics.includes(topic));
  return [
    {
      id: `oldOffsets ${group.groupId}`,
      target: { group: group.groupId },
      view: {
        label,
        description,
        tooltip: summary,
        icon: 'history',
        context: 'notice',
        collapsible: 'collapsed',
        accessibilityLabel: summary,
      },
      children: lagNodes(partitions),
    },
  ];
}

function lastKnownText({ state }: PolledGroup, l10n: FormattingLocalizer): string {
  return l10n.t('last known: {0}', state);
}

/**
 * Returns Kafka's state only if the status is unknown, and omits Stable and Empty, which the member count
 * implies. If the coordinator is not responding, returns the age of the data instead.
 */
export function notableStateText(group: PolledGroup, l10n: FormattingLocalizer): string | undefined {
  const { state, lastKnown, at } = group;
  if (lastKnown === true) return at === undefined ? lastKnownText(group, l10n) : asOfText(at, l10n);
  return group.progress !== undefined || state === 'Stable' || state === 'Empty' ? undefined : state;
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
function groupTypeText({ type }: PolledGroup, l10n: FormattingLocalizer): string | undefined {
  if (type === 'share') return l10n.t('share group');
  return type === 'streams' ? l10n.t('Kafka Streams') : undefined;
}

function groupTooltip(group: PolledGroup, summary: string, l10n: FormattingLocalizer): string {
  const idleCount = group.members.filter((member) => isIdle(group, member)).length;
  return [
    group.state === ''
      ? group.groupId
      : l10n.t('Group {0} (state in Kafka: {1})', group.groupId, group.state),
    summary,
    ...progressTooltipLines(group.progress ?? group.lastWarning, group.partitions, l10n),
    ...(group.lastKnown === true
      ? [l10n.t('The group coordinator is not responding. This is the last known state.')]
      : []),
    l10n.t('Coordinator: broker {0}', group.coordinator),
    ...groupTooltipLines(group, l10n),
    ...(group.protocol === '' ? [] : [l10n.t('Assignor: {0}', group.protocol)]),
    ...(group.failure === undefined ? [] : [group.failure.message]),
    ...(idleCount === 0 || idleCount === group.members.length
      ? []
      : [l10n.t('Idle members: {0}. The group has more consumers than partitions.', idleCount)]),
  ].join('\n');
}

/** Members have no assignment during a rebalance, so a member counts as idle only if the group is stable. */
function isIdle(group: GroupDetail, member: GroupMember): boolean {
  const { standby = [], warmup = [] } = member.tasks ?? {};
  return group.state === 'Stable' && member.assignment.length + standby.length + warmup.length === 0;
}

function compareMembers(a: GroupMember, b: GroupMember): number {
  return a.clientId === b.clientId ? (a.memberId < b.memberId ? -1 : 1) : a.clientId < b.clientId ? -1 : 1;
}

function memberNode(
  group: GroupDetail,
  member: GroupMember,
  lagNodes: LagNodeBuilder,
  l10n: FormattingLocalizer,
): TreeNode {
  const assignedPartitions = group.partitions.filter((partition) => isAssignedTo(member, partition));
  const isMemberIdle = isIdle(group, member);
  const measured = group.progress?.partitions.filter((partition) => isAssignedTo(member, partition));
  const lagTexts = progressTexts(narrowProgress(group, measured ?? []), l10n);
  const descriptionParts =
    member.tasks === undefined
      ? memberDescription(assignedPartitions, lagTexts, isMemberIdle, l10n)
      : streamsTaskTexts(member.tasks, l10n);
  const row: Omit<TreeNode, 'children'> = {
    id: `member ${group.groupId} ${member.memberId}`,
    target: { group: group.groupId, member: member.memberId },
    view: {
      label: getMemberName(member),
      description: joinLabels(descriptionParts),
      tooltip: [
        member.memberId,
        l10n.t('Client {0} at {1}', member.clientId, member.host),
        ...memberTooltipLines(member, l10n),
      ].join('\n'),
      icon: isMemberIdle ? 'debug-pause' : assignedPartitions.length === 0 ? 'sync' : 'person',
      context: memberContext(group, member),
      collapsible: assignedPartitions.length === 0 ? 'none' : 'collapsed',
      accessibilityLabel: joinLabels([l10n.t('consumer {0}', getMemberName(member)), ...descriptionParts]),
    },
  };
  return withChildren(row, () => lagNodes(assignedPartitions));
}

function memberDescription(
  assignedPartitions: readonly GroupPartition[],
  lagTexts: readonly string[],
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
  return [...lagTexts, partitions];
}

/** The rows name their topics only if the group has several. The names are shortened once for all members. */
function createLagNodeBuilder(group: GroupDetail, l10n: FormattingLocalizer): LagNodeBuilder {
  const topicLabels = shortenNames(
    group.partitions.map(({ topic }) => topic),
    maxTopicLength,
  );
  return (partitions) =>
    partitions.map((partition) => {
      const prefix = topicLabels.size > 1 ? `${topicLabels.get(partition.topic)} ` : '';
      return withShortLabel(lagNode(group, partition, l10n), `${prefix}P${partition.partition}`);
    });
}

function lagNode(group: GroupDetail, partition: GroupPartition, l10n: FormattingLocalizer): TreeNode {
  const { topic, end } = partition;
  const position = partition.committed ?? partition.startOffset;
  const measured = group.progress?.partitions.find((other) => isSamePartition(other, partition));
  const progress = measured && { ...measured, subject: undefined, partitions: [measured] };
  const lagTexts = progressTexts(progress, l10n);
  const offsetTexts = [
    positionText(group, partition, l10n),
    end === undefined ? l10n.t('no leader') : l10n.t('end offset {0}', String(end)),
    partition.memberId === undefined ? l10n.t('no consumer') : undefined,
  ];
  const descriptionParts =
    position === undefined || end === undefined
      ? offsetTexts.slice(0, 2)
      : [l10n.t('at offset {0} of {1}', formatOffset(position), String(end))];
  const label = l10n.t('Partition {0}', partition.partition);
  return {
    id: `lag ${group.groupId} ${topic}/${partition.partition}`,
    target: { group: group.groupId, topic, partition: partition.partition },
    view: {
      label,
      description: joinLabels([...lagTexts, ...descriptionParts]),
      tooltip: [
        `${topic}, ${label}`,
        joinLabels(progressRowTexts(progress, [], l10n)),
        ...progressTooltipLines(progress, [partition], l10n),
        ...offsetTexts.filter((text) => text !== undefined),
        ...(measured?.position === undefined
          ? []
          : [l10n.t('fetches offset {0} next', String(measured.position))]),
      ].join('\n'),
      ...(needsAttention(progress) ? progressIcon(progress) : { icon: 'list-ordered' }),
      context: 'groupPartition',
      collapsible: 'none',
      accessibilityLabel: joinLabels([label, ...lagTexts, ...offsetTexts, topic]),
    },
    children: [],
  };
}
