/**
 * Builds the topic and partition rows, with their leaders, in-sync replicas, offsets, consumer groups and
 * naming warnings.
 */

import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import { partitionKey, toPartitionKey } from '../../base/kafka/topicPartition.ts';
import type { PartitionReassignmentInfo } from '../../client/adminService.ts';
import { type GroupOfTopic, groupsByTopic } from '../../client/groups/groupsOfTopic.ts';
import type { GroupDetail, PartitionInfo, TopicInfo } from '../../client/model.ts';
import { needsAttention } from '../../cluster/diagnosis/progress/needsAttention.ts';
import { type ClusterSnapshot, withLastWarning } from '../../services/clusters/live/clusterSnapshot.ts';
import type { BlockedPartition } from '../../services/clusters/live/openTransactions.ts';
import { type ConfigsResult, configsNode } from './configItems.ts';
import { type ConfigOwner, topicConfigOwner } from './configOwner.ts';
import { findHealthProblem, type HealthProblem } from './findHealthProblem.ts';
import { notableStateText } from './groupItems.ts';
import { groupContext } from './groupTypeLabels.ts';
import { commaList, joinLabels, membersText, offsetRangeText, partitionsText } from './labels.ts';
import {
  outsideLogTexts,
  progressIcon,
  progressRowTexts,
  progressTooltipLines,
  shortProgressTexts,
} from './lagLabels.ts';
import { markGroupWarning } from './markGroupWarning.ts';
import {
  type CountedPartition,
  explainGaps,
  messagesByTopic,
  messagesText,
  shortCountText,
  sumMessages,
} from './messageCounts.ts';
import { getNamingAction, namingIssuesText } from './namingSummary.ts';
import { markAge, markGroupAge } from './notices.ts';
import { moreNodes, rowCountText } from './pagingItems.ts';
import { foldStreamsTopics, type StreamsTopics } from './streamsTopics.ts';
import { temporaryGroupNodes } from './temporaryGroupNodes.ts';
import { groupTopicRows } from './topicFolders.ts';
import { appendWaitText, transactionWaitText } from './transactionLabels.ts';
import { type TreeNode, withChildren } from './tree.ts';
import { arrangeTopics, isFoldedRow, type TreeViewOptions } from './viewOptions.ts';

/** A localized warning about a topic name that violates the naming convention. */
export interface NamingWarning {
  /** One or two words, such as `naming issue`. */
  readonly label: string;
  readonly explanation: string;
  readonly suggestion?: string;
}

export interface TopicsInput {
  /** Includes internal topics only if the user has chosen to show them. */
  readonly topics: readonly TopicInfo[];
  readonly offsets: readonly CountedPartition[];
  readonly groups: readonly GroupDetail[];
  readonly times: Pick<ClusterSnapshot, 'at' | 'offsetsAt'>;
  readonly moves: readonly PartitionReassignmentInfo[];
  /** Partitions in which an open transaction blocks `read_committed` consumers. */
  readonly blockedPartitions: readonly BlockedPartition[];
  /** The IDs of unreachable brokers. The metadata may still list them as leaders. */
  readonly unreachableBrokers: ReadonlySet<number>;
  readonly streamsTopics: StreamsTopics;
  readonly viewOptions: TreeViewOptions;
  /** True if the project neither follows nor configures a naming convention. */
  readonly offersConvention: boolean;
  /** Returns undefined if the configs have not been loaded. */
  configs(owner: ConfigOwner): ConfigsResult | undefined;
  /** Returns the rows for a topic's publishers and subjects. */
  relatedRows(topic: string): readonly TreeNode[];
  /** Returns undefined if the name has no problem. */
  namingWarning(topic: string): NamingWarning | undefined;
}

export function topicsNode(input: TopicsInput, l10n: FormattingLocalizer): TreeNode {
  const offsets = new Map(input.offsets.map((item) => [toPartitionKey(item), item]));
  const messageCounts = messagesByTopic(input.offsets);
  const arranged = arrangeTopics(input.topics, input.viewOptions, (name) => messageCounts.get(name)?.count);
  const { visible } = arranged;
  const groups = groupsByTopic(input.groups.map(withLastWarning));
  const moves = new Map(input.moves.map((move) => [toPartitionKey(move), move]));
  const rows = visible.map((topic) => {
    const row = topicNode(topic, { ...input, offsets, groups, moves }, l10n);
    const marked = markGroupWarning(row, groups, l10n);
    return markAge(marked, input.times, input.times.offsetsAt?.get(topic.name), l10n);
  });
  const foldedRows = foldStreamsTopics(rows, input.streamsTopics, input.viewOptions, l10n);
  const omittedTopics = arranged.omitted.map(({ name }) => name);
  const groupIds = input.groups.map(({ groupId }) => groupId);
  const children = groupTopicRows(foldedRows, { ...input.viewOptions, omittedTopics, groupIds }, l10n);
  const label = l10n.t('Topics');
  const misnamedCount = visible.filter(
    ({ name, internal }) => !internal && input.namingWarning(name) !== undefined,
  ).length;
  const description = joinLabels([
    rowCountText(arranged, l10n),
    misnamedCount === 0 ? undefined : namingIssuesText(misnamedCount, l10n),
  ]);
  return {
    id: 'topics',
    target: {},
    view: {
      label,
      description,
      ...getNamingAction(misnamedCount, input.offersConvention, l10n),
      icon: 'list-tree',
      collapsible: 'expanded',
      accessibilityLabel: joinLabels([label, description]),
    },
    children: [...children, ...moreNodes('topics', arranged, l10n)],
  };
}

interface TopicContext
  extends Pick<
    TopicsInput,
    | 'times'
    | 'viewOptions'
    | 'unreachableBrokers'
    | 'blockedPartitions'
    | 'configs'
    | 'relatedRows'
    | 'namingWarning'
  > {
  readonly offsets: ReadonlyMap<string, CountedPartition>;
  readonly groups: ReadonlyMap<string, readonly GroupOfTopic[]>;
  readonly moves: ReadonlyMap<string, PartitionReassignmentInfo>;
}

function topicNode(topic: TopicInfo, input: TopicContext, l10n: FormattingLocalizer): TreeNode {
  const { name, partitions } = topic;
  const { offsets } = input;
  const warning = input.namingWarning(name);
  const isPinned = input.viewOptions.pinned.has(name);
  const owner = topicConfigOwner(name);
  const ranges = partitions.map(({ partition }) => offsets.get(partitionKey(name, partition)));
  const knownRanges = ranges.filter((range) => range !== undefined);
  const messageCount = sumMessages(knownRanges);
  const moveTargets = partitions.map(
    ({ partition }) => input.moves.get(partitionKey(name, partition))?.to ?? [],
  );
  const health = findHealthProblem(partitions, moveTargets, input.unreachableBrokers, l10n);
  const waitText = transactionWaitText(
    input.blockedPartitions.find((blocked) => blocked.topic === name),
    l10n,
  );
  const visibleWarning = topic.internal ? undefined : warning;
  const fullSize = sizeText(messagesText(messageCount, l10n), knownRanges.length, partitions.length, l10n);
  const shortSize = knownRanges.length === partitions.length ? shortCountText(messageCount) : fullSize;
  const accessibilityParts = [
    isPinned ? l10n.t('pinned') : undefined,
    topic.internal ? l10n.t('internal') : undefined,
    health?.label,
    fullSize,
    waitText,
    visibleWarning?.label,
  ];
  const row: Omit<TreeNode, 'children'> = {
    id: `topic ${name}`,
    target: { topic: name },
    view: {
      label: name,
      description: joinLabels([shortSize, health?.label, waitText]),
      get tooltip() {
        const sizeLines = [fullSize, ...explainGaps(knownRanges, l10n)];
        return appendWaitText(topicTooltip(topic, sizeLines, visibleWarning, health, l10n), waitText);
      },
      ...topicIcon(topic, health, waitText !== undefined, isPinned),
      problem: health?.label ?? (waitText && l10n.t('blocked by a transaction')),
      context: topic.internal ? 'topic.internal' : isPinned ? 'topic.user.pinned' : 'topic.user',
      collapsible: 'collapsed',
      accessibilityLabel: joinLabels([name, ...accessibilityParts]),
      command: 'eddy.panel.open',
      argument: { view: 'messages', topic: name, preserveFocus: true },
    },
  };
  return withChildren(row, () => [
    ...partitions.map((partition, index) =>
      partitionNode(name, partition, ranges[index], moveTargets[index] ?? [], input.unreachableBrokers, l10n),
    ),
    ...readerNodes(name, input, l10n),
    ...input.relatedRows(name),
    configsNode(owner, input.configs(owner), l10n),
  ]);
}

/** Formats the size of a topic. While a broker is down, the message count may cover only some partitions. */
function sizeText(
  messages: string,
  knownCount: number,
  totalCount: number,
  l10n: FormattingLocalizer,
): string {
  const partitions = partitionsText(totalCount, l10n);
  if (knownCount === 0) return partitions;
  return knownCount === totalCount
    ? joinLabels([messages, partitions])
    : l10n.t('{0} in {1} of {2} partitions', messages, knownCount, totalCount);
}

function readerNodes(topic: string, input: TopicContext, l10n: FormattingLocalizer): readonly TreeNode[] {
  const readers = input.groups.get(topic) ?? [];
  const isFolded = ({ group }: GroupOfTopic): boolean => isFoldedRow(group, input.viewOptions);
  const createRow = (reader: GroupOfTopic): TreeNode =>
    markGroupAge(topicGroupNode(topic, reader, l10n), input.times, reader.group, l10n);
  const folded = readers.filter(isFolded);
  return [
    ...readers.filter((reader) => !isFolded(reader)).map(createRow),
    ...temporaryGroupNodes({ topic }, folded.length, () => folded.map(createRow), l10n),
  ];
}

/** The row of a consumer group under a topic that it consumes. */
function topicGroupNode(topic: string, topicGroup: GroupOfTopic, l10n: FormattingLocalizer): TreeNode {
  const { group, progress, partitions } = topicGroup;
  const summary = topicGroupText(topicGroup, l10n);
  return {
    id: `reader ${topic} ${group.groupId}`,
    target: { topic, group: group.groupId },
    view: {
      label: group.groupId,
      description: joinLabels([
        ...shortProgressTexts(progress, l10n),
        ...outsideLogTexts(partitions, l10n),
        notableStateText(group, l10n),
        group.program,
      ]),
      get tooltip() {
        return [group.groupId, summary, ...progressTooltipLines(progress, partitions, l10n)].join('\n');
      },
      ...(needsAttention(progress) ? progressIcon(progress) : { icon: 'organization' }),
      context: groupContext(group),
      collapsible: 'none',
      accessibilityLabel: joinLabels([l10n.t('read by {0}', group.groupId), summary]),
      command: 'eddy.panel.open',
      argument: { view: 'groups', group: group.groupId, topic, preserveFocus: true },
    },
    children: [],
  };
}

/** Returns, for example, `lag 12 · reading · 2 members`. */
export function topicGroupText(topicGroup: GroupOfTopic, l10n: FormattingLocalizer): string {
  return joinLabels([
    ...progressRowTexts(topicGroup.progress, topicGroup.partitions, l10n),
    membersText(topicGroup.members, l10n),
    notableStateText(topicGroup.group, l10n),
  ]);
}

function topicTooltip(
  topic: TopicInfo,
  sizeLines: readonly string[],
  warning: NamingWarning | undefined,
  health: HealthProblem | undefined,
  l10n: FormattingLocalizer,
): string {
  const replicationFactor = topic.partitions[0]?.replicas.length ?? 0;
  return [
    topic.name,
    ...sizeLines,
    l10n.t('Replication factor: {0}', l10n.count(replicationFactor)),
    ...(health === undefined ? [] : [health.explanation]),
    ...(warning === undefined ? [] : [`${warning.label}: ${warning.explanation}`]),
    ...(warning?.suggestion === undefined ? [] : [l10n.t('Suggested: {0}', warning.suggestion)]),
  ].join('\n');
}

function topicIcon(
  topic: TopicInfo,
  health: HealthProblem | undefined,
  isBlocked: boolean,
  isPinned: boolean,
): { readonly icon: string; readonly color?: string } {
  if (health !== undefined) {
    return { icon: health.icon, color: health.color };
  }
  // A long topic name can hide the description, so the icon shows the blocked state too.
  if (isBlocked) return { icon: 'watch', color: 'list.warningForeground' };
  return { icon: topic.internal ? 'gear' : isPinned ? 'pinned' : 'layers' };
}

function partitionNode(
  topic: string,
  partition: PartitionInfo,
  range: CountedPartition | undefined,
  moveTargets: readonly number[],
  unreachableBrokers: ReadonlySet<number>,
  l10n: FormattingLocalizer,
): TreeNode {
  const health = findHealthProblem([partition], [moveTargets], unreachableBrokers, l10n);
  const leader = partition.leader < 0 ? l10n.t('no leader') : l10n.t('leader {0}', partition.leader);
  const isr = partition.isr.toSorted((a, b) => a - b);
  const isrText = isr.length === 0 ? undefined : l10n.t('ISR {0}', commaList(isr));
  const offsets = range && offsetRangeText(range.low, range.high, l10n);
  const messages = range === undefined ? undefined : messagesText(range, l10n);
  const stored = range && storedOffsetsText(range, l10n);
  const label = l10n.t('Partition {0}', partition.partition);
  const healthLabel = health?.label === leader ? undefined : health?.label;
  return {
    id: `partition ${topic}/${partition.partition}`,
    target: { topic, partition: partition.partition },
    view: {
      // The full word "Partition" would leave no room for the numbers in a narrow side bar. If the partition
      // has a problem, its leader is shown first.
      label: `P${partition.partition}`,
      description: joinLabels(health === undefined ? [stored, leader] : [leader, healthLabel, stored]),
      tooltip: [
        `${topic}, ${label}`,
        ...(offsets === undefined ? [] : [joinLabels([offsets, messages])]),
        ...explainGaps(range === undefined ? [] : [range], l10n),
        l10n.t('Replicas: {0} (preferred leader first)', commaList(partition.replicas)),
        l10n.t('In-sync replicas (ISR): {0}', isr.length === 0 ? l10n.t('none') : commaList(isr)),
        l10n.t('Leader epoch: {0}', partition.leaderEpoch),
        ...(health === undefined ? [] : [health.explanation]),
        ...(partition.error === undefined ? [] : [partition.error]),
      ].join('\n'),
      ...(health === undefined ? {} : { icon: health.icon, color: health.color }),
      context: moveTargets.length > 0 ? 'partition.moving' : 'partition',
      collapsible: 'none',
      accessibilityLabel: joinLabels([label, healthLabel, leader, isrText, offsets, messages]),
    },
    children: [],
  };
}

/** The range includes its last offset, unlike the end offset in the tooltip. */
function storedOffsetsText({ low, high }: CountedPartition, l10n: FormattingLocalizer): string {
  if (high <= low) return joinLabels([l10n.t('empty'), l10n.t('end offset {0}', String(high))]);
  if (high === low + 1) return l10n.t('offset {0}', String(low));
  return l10n.t('offsets {0}–{1}', String(low), String(high - 1));
}
