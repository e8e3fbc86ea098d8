/** Rows of consumer groups: their members, who owns what, and how far behind. Pure. */

import type { FormattingLocalizer } from '../base/formattingLocalizer.ts';
import { totalLag } from '../client/groups/lag.ts';
import { shortClientId } from '../client/groups/members.ts';
import type { GroupDetail, GroupMember, GroupPartition } from '../client/model.ts';
import type { KnownGroup } from '../clusters/live/clusterReading.ts';
import { type HeldPartition, waitOf } from '../clusters/live/transactionReading.ts';
import {
  groupContext,
  kindNotes,
  memberContext,
  memberNotes,
  positionText,
  reads,
  taskWords,
} from './kindWords.ts';
import { asOfText, joined, list, membersText } from './labels.ts';
import { knownLagText, lagNotes, lagText } from './lagWords.ts';
import type { TreeNode } from './tree.ts';
import { waitText, withWait } from './waitWords.ts';

/** @param held partitions whose readers wait for a transaction */
export function groupNode(
  group: KnownGroup,
  held: readonly HeldPartition[],
  l10n: FormattingLocalizer,
): TreeNode {
  const { groupId, members } = group;
  const total = totalLag(group.partitions);
  const idle = members.filter((member) => isIdle(group, member)).length;
  const isLastKnown = group.lastKnown === true;
  const wait = members.length === 0 ? undefined : waitText(waitOf(group.partitions, held), l10n);
  const described = [
    knownLagText(total, l10n),
    kindText(group, l10n),
    group.failure === undefined ? membersText(members.length, l10n) : unknownText(group.failure, l10n),
    idle === 0 ? undefined : l10n.t('{0} idle', l10n.count(idle)),
    wait,
  ];
  const unowned = group.partitions.filter((partition) => partition.memberId === undefined);
  return {
    id: `group ${groupId}`,
    target: { group: groupId },
    view: {
      label: groupId,
      description: joined([...described, unusualState(group, l10n)]),
      tooltip: withWait(groupTooltip(group, idle, l10n), wait),
      icon: isLastKnown ? 'history' : stateIcon(group.state),
      ...(isLastKnown ? { color: 'disabledForeground' } : {}),
      context: groupContext(group),
      collapsible: group.failure === undefined ? 'collapsed' : 'none',
      spoken: joined([l10n.t('group {0}', groupId), stateText(group, l10n), ...described]),
    },
    children: [
      ...members.toSorted(byName).map((member) => memberNode(group, member, l10n)),
      ...unowned.map((partition) => lagNode(group, partition, l10n)),
    ],
  };
}

function stateText({ state, lastKnown }: KnownGroup, l10n: FormattingLocalizer): string {
  return lastKnown === true ? l10n.t('last known: {0}', state) : state;
}

/**
 * Of most groups the number of members says the same; of one that cannot be asked it matters more how old it
 * is.
 */
export function unusualState(group: KnownGroup, l10n: FormattingLocalizer): string | undefined {
  const { state, lastKnown, at } = group;
  if (lastKnown === true) return at === undefined ? stateText(group, l10n) : asOfText(at, l10n);
  return state === 'Stable' || state === 'Empty' ? undefined : state;
}

function unknownText({ name }: NonNullable<GroupDetail['failure']>, l10n: FormattingLocalizer): string {
  return name === 'GROUP_AUTHORIZATION_FAILED'
    ? l10n.t('members not known: needs Describe on the group')
    : l10n.t('members not known');
}

/** Nothing for groups of consumers, which most are. */
function kindText({ type }: KnownGroup, l10n: FormattingLocalizer): string | undefined {
  if (type === 'share') return l10n.t('share group');
  return type === 'streams' ? l10n.t('Kafka Streams') : undefined;
}

function groupTooltip(group: KnownGroup, idle: number, l10n: FormattingLocalizer): string {
  return [
    group.state === '' ? group.groupId : l10n.t('Group {0}: {1}', group.groupId, group.state),
    ...(group.lastKnown === true
      ? [l10n.t('The group coordinator is not responding. This is the last known state.')]
      : []),
    l10n.t('Coordinator: broker {0}', group.coordinator),
    ...kindNotes(group, l10n),
    ...(group.protocol === '' ? [] : [l10n.t('Assignor: {0}', group.protocol)]),
    ...(group.members.length === 0 ? [group.failure?.message ?? l10n.t('No active consumers.')] : []),
    ...(idle === 0 ? [] : [l10n.t('Idle members: {0}. The group has more consumers than partitions.', idle)]),
    ...lagNotes(group.partitions, l10n),
  ].join('\n');
}

function stateIcon(state: string): string {
  switch (state) {
    case 'Stable':
      return 'pass';
    case 'Empty':
    case 'Dead':
      return 'circle-slash';
    case '': // Kafka lists states from 2.6 on.
      return 'question';
    default:
      return 'sync';
  }
}

/** While a group rebalances nobody owns anything: only a stable group shows who is left over. */
function isIdle(group: GroupDetail, member: GroupMember): boolean {
  const { standby = [], warmup = [] } = member.tasks ?? {};
  return group.state === 'Stable' && member.assignment.length + standby.length + warmup.length === 0;
}

function byName(a: GroupMember, b: GroupMember): number {
  return a.clientId === b.clientId ? (a.memberId < b.memberId ? -1 : 1) : a.clientId < b.clientId ? -1 : 1;
}

function memberNode(group: GroupDetail, member: GroupMember, l10n: FormattingLocalizer): TreeNode {
  const owned = group.partitions.filter((partition) => reads(member, partition));
  const idle = isIdle(group, member);
  const described =
    member.tasks === undefined ? memberWords(owned, idle, l10n) : taskWords(member.tasks, l10n);
  return {
    id: `member ${group.groupId} ${member.memberId}`,
    target: { group: group.groupId, member: member.memberId },
    view: {
      label: shortClientId(member.clientId),
      description: joined(described),
      tooltip: [
        member.memberId,
        l10n.t('Client {0} at {1}', member.clientId, member.host),
        ...memberNotes(member, l10n),
      ].join('\n'),
      icon: idle ? 'debug-pause' : owned.length === 0 ? 'sync' : 'person',
      context: memberContext(group, member),
      collapsible: owned.length === 0 ? 'none' : 'collapsed',
      spoken: joined([l10n.t('consumer {0}', shortClientId(member.clientId)), ...described]),
    },
    children: owned.map((partition) => lagNode(group, partition, l10n)),
  };
}

function memberWords(
  owned: readonly GroupPartition[],
  idle: boolean,
  l10n: FormattingLocalizer,
): readonly (string | undefined)[] {
  const [first, ...others] = owned;
  if (first === undefined) {
    return [idle ? l10n.t('idle: no partition assigned') : l10n.t('waiting for partitions')];
  }
  const partitions =
    others.length === 0
      ? l10n.t('partition {0}', first.partition)
      : l10n.t('partitions {0}', list(owned.map((partition) => partition.partition)));
  return [knownLagText(totalLag(owned), l10n), partitions];
}

function lagNode(group: GroupDetail, partition: GroupPartition, l10n: FormattingLocalizer): TreeNode {
  const { topic, end } = partition;
  const position = partition.committed ?? partition.startOffset;
  const total = totalLag([partition]);
  const offsets = [
    positionText(group, partition, l10n),
    end === undefined ? l10n.t('no leader') : l10n.t('end offset {0}', String(end)),
    partition.memberId === undefined ? l10n.t('no consumer') : undefined,
  ];
  const described =
    position === undefined || end === undefined
      ? offsets.slice(0, 2)
      : [lagText(total, l10n), l10n.t('{0} of {1}', String(position), String(end))];
  const readsOthers = group.partitions.some((other) => other.topic !== topic);
  const label = l10n.t('Partition {0}', partition.partition);
  return {
    id: `lag ${group.groupId} ${topic}/${partition.partition}`,
    target: { group: group.groupId, topic, partition: partition.partition },
    view: {
      label,
      description: joined([...described, readsOthers ? topic : undefined]),
      tooltip: [
        `${topic}, ${label}`,
        // What the row says in short, the notes say in sentences.
        lagText({ ...total, removed: 0, beyondEnd: 0 }, l10n),
        ...offsets.filter((text) => text !== undefined),
        ...lagNotes([partition], l10n),
      ].join('\n'),
      icon: 'list-ordered',
      context: 'groupPartition',
      collapsible: 'none',
      spoken: joined([label, lagText(total, l10n), ...offsets, topic]),
    },
    children: [],
  };
}
