/** Summarizes a topic's size and consumer groups in one line, for topics that appear in source files. */

import type { FormattingLocalizer } from '../../base/formattingLocalizer.ts';
import type { Completeness } from '../../base/kafka/completeness.ts';
import { assessLists, isDeniedGroup } from '../../client/assessLists.ts';
import { type GroupOfTopic, groupsByTopic } from '../../client/groups/groupsOfTopic.ts';
import type { TopicInfo } from '../../client/model.ts';
import type { MessageCount } from '../../cluster/diagnosis/clusterState.ts';
import { describeCatchUp } from '../../cluster/diagnosis/progress/describePace.ts';
import { describeTemporaryGroups } from '../../cluster/diagnosis/progress/describeProgress.ts';
import { hasCheckMark, isUnsubscribed } from '../../cluster/diagnosis/progress/groupProgress.ts';
import { needsAttention } from '../../cluster/diagnosis/progress/needsAttention.ts';
import {
  type ClusterSnapshot,
  isStale,
  type PolledGroup,
  withLastWarning,
} from '../../services/clusters/live/clusterSnapshot.ts';
import type { Demand } from '../../services/clusters/live/demand.ts';
import { joinLabels, partitionsText } from './labels.ts';
import { noteText, progressTexts } from './lagLabels.ts';
import { addMessageCounts, messagesByTopic, messagesText } from './messageCounts.ts';

export interface TopicSummary {
  readonly partitions: number;
  /** Undefined if no partition's offsets are known. */
  readonly messages: MessageCount | undefined;
  /** The groups that consume the topic, sorted by ID, without the folded ones. */
  readonly groups: readonly GroupOfTopic[];
  /** The stopped temporary groups that have consumed the topic. */
  readonly folded?: readonly GroupOfTopic[];
  /** Unless it is `complete`, other groups may consume the topic too. */
  readonly groupCompleteness: Completeness;
  /** All groups that the cluster lists, including those of other topics. */
  readonly listedGroups: readonly PolledGroup[];
}

interface LensAction {
  readonly tooltip: string;
  readonly command: string;
  readonly arguments: unknown[];
}

/** The number of groups that fit on one line. */
const maxListedGroups = 3;

/** Returns a summary of every topic, by name. Only topics whose offsets were read have a message count. */
export function summarizeTopics(snapshot: ClusterSnapshot): ReadonlyMap<string, TopicSummary> {
  const { cluster, offsets, messageCounts, groups } = snapshot;
  const topicGroups = groupsByTopic(groups.map(withLastWarning));
  const messages = messagesByTopic(addMessageCounts(offsets, messageCounts));
  const groupCompleteness = assessLists(cluster, snapshot, groups).groups;
  return new Map(
    cluster.topics.map(({ name, partitions }) => [
      name,
      {
        partitions: partitions.length,
        messages: messages.get(name),
        groups: topicGroups.get(name)?.filter(({ group }) => !group.isFolded) ?? [],
        folded: topicGroups.get(name)?.filter(({ group }) => group.isFolded) ?? [],
        groupCompleteness,
        listedGroups: groups,
      },
    ]),
  );
}

/** Returns the demand for the summaries of topics in the workspace's code, which are part of the focus. */
export function getTopicDemand(
  names: ReadonlySet<string>,
  topics: readonly TopicInfo[],
  groups: readonly PolledGroup[],
): Demand {
  const readers = groups.filter(({ partitions }) => partitions.some(({ topic }) => names.has(topic)));
  return {
    openedTopics: topics.map(({ name }) => name).filter((name) => names.has(name)),
    groups: readers.map(({ groupId }) => groupId),
  };
}

/**
 * Returns the time of the oldest part of a summary, unless it is fresh. A missing topic is as old as the
 * topic list.
 */
export function findStaleTime(
  snapshot: ClusterSnapshot,
  topic: string,
  summary: TopicSummary | undefined,
): number | undefined {
  const groups: readonly PolledGroup[] = summary?.groups.map(({ group }) => group) ?? [];
  const topicAt = summary === undefined ? snapshot.topicsAt : snapshot.offsetsAt?.get(topic);
  const times = [topicAt, ...groups.filter(({ lastKnown }) => !lastKnown).map(({ at }) => at)];
  return times.filter((at) => isStale(snapshot, at)).sort((a, b) => a - b)[0];
}

/** Returns the running groups first, and then the most recently stopped ones. */
export function listLatestGroupIds(groups: readonly GroupOfTopic[]): readonly string[] {
  const getStopTime = ({ group: { progress } }: GroupOfTopic): number => {
    if (progress?.status !== 'stopped') return Number.MAX_SAFE_INTEGER;
    return progress.fact !== undefined && 'at' in progress.fact ? (progress.fact.at ?? 0) : 0;
  };
  return groups.toSorted((a, b) => getStopTime(b) - getStopTime(a)).map(({ group }) => group.groupId);
}

/** Puts the group of a listener first, even if it is folded, and then those that need attention. */
export function orderGroups(summary: TopicSummary, ownGroupId: string | undefined): TopicSummary {
  const rank = ({ group, progress }: GroupOfTopic): number =>
    (group.groupId === ownGroupId ? 0 : 2) + (needsAttention(progress) ? 0 : 1);
  const { folded = [] } = summary;
  const own = folded.filter(({ group }) => group.groupId === ownGroupId);
  const groups = [...own, ...summary.groups].sort((a, b) => rank(a) - rank(b));
  return { ...summary, groups, folded: folded.filter((topicGroup) => !own.includes(topicGroup)) };
}

/**
 * Returns the title of a lens, for example `$(warning) billing: retrying, lag 1 · $(check) shipping: lag 0`.
 * @param isOutdated true if the groups are no longer known to be fine
 */
export function consumerGroupsText(
  summary: TopicSummary,
  l10n: FormattingLocalizer,
  isOutdated = false,
): string {
  return listGroups(summary, l10n, (topicGroup) => {
    const text = groupStatusText(topicGroup, l10n);
    const { lastKnown }: PolledGroup = topicGroup.group;
    return hasCheckMark(topicGroup.progress) && !isOutdated && !lastKnown ? withIcon('check', text) : text;
  });
}

/** Returns the title of the lens of a listener whose own group is not among the topic's groups. */
export function absentGroupText(
  groupId: string,
  summary: TopicSummary,
  l10n: FormattingLocalizer,
  isOutdated = false,
): string {
  const text = describeAbsentGroup(groupId, summary, l10n);
  if (summary.groups.length === 0) return text;
  return joinLabels([text, consumerGroupsText(summary, l10n, isOutdated)]);
}

function describeAbsentGroup(
  groupId: string,
  { listedGroups, groupCompleteness }: TopicSummary,
  l10n: FormattingLocalizer,
): string {
  const listed = listedGroups.find((group) => group.groupId === groupId);
  if (listed !== undefined) {
    if (isDeniedGroup(listed)) return l10n.t('{0}: {1}', groupId, l10n.t('no Describe permission'));
    if (listed.failure !== undefined) return l10n.t('{0}: status unknown', groupId);
    return l10n.t('{0}: not reading', groupId);
  }
  switch (groupCompleteness) {
    case 'complete':
      return l10n.t('{0}: not reading', groupId);
    case 'filtered':
      // A request for the group would distinguish these cases, but the broker would log its denial.
      return l10n.t('{0}: no Describe permission, or not started', groupId);
    case 'unavailable':
      return l10n.t('{0}: status unknown', groupId);
  }
}

/**
 * Returns the title of a publisher's lens, for example `read by billing · shipping`. It has the status of a
 * group only if the group needs attention.
 */
export function readersText(summary: TopicSummary, l10n: FormattingLocalizer): string {
  const groups = summary.groups.filter(({ progress }) => !isUnsubscribed(progress));
  const list = listGroups({ ...summary, groups }, l10n, (topicGroup) =>
    needsAttention(topicGroup.progress) ? groupStatusText(topicGroup, l10n) : topicGroup.group.groupId,
  );
  return groups.length === 0 ? list : l10n.t('read by {0}', list);
}

/**
 * A lens whose first group has a warning opens that group, because the Groups view explains the warning.
 * @param summary undefined if the topic does not exist
 */
export function chooseLensAction(
  topic: string,
  summary: TopicSummary | undefined,
  l10n: FormattingLocalizer,
): LensAction {
  if (summary === undefined) {
    return { tooltip: l10n.t('Create topic {0}', topic), command: 'eddy.topic.create', arguments: [topic] };
  }
  const [first] = summary.groups;
  if (first === undefined || !needsAttention(first.progress)) {
    const tooltip = l10n.t('Show topic {0} in the Kafka view', topic);
    return { tooltip, command: 'eddy.topic.reveal', arguments: [topic] };
  }
  return {
    tooltip: noteText(first.progress, l10n) ?? progressTexts(first.progress, l10n).join(', '),
    command: 'eddy.panel.open',
    arguments: [{ view: 'groups', group: first.group.groupId, topic }],
  };
}

function groupStatusText({ group, progress }: GroupOfTopic, l10n: FormattingLocalizer): string {
  const { groupId, lastWarning }: PolledGroup = group;
  const catchUp = describeCatchUp(progress?.pace, l10n);
  let status = [...progressTexts(progress, l10n), catchUp].filter(Boolean).join(', ');
  if (lastWarning !== undefined) status = l10n.t('last known: {0}', status);
  const text = l10n.t('{0}: {1}', groupId, status);
  return needsAttention(progress) ? withIcon('warning', text) : text;
}

function listGroups(
  { groups, groupCompleteness, folded = [] }: TopicSummary,
  l10n: FormattingLocalizer,
  formatGroup: (topicGroup: GroupOfTopic) => string,
): string {
  const foldedText = folded.length > 0 ? describeTemporaryGroups(folded.length, l10n) : undefined;
  if (groups.length === 0) return foldedText ?? noGroupText(groupCompleteness, l10n);
  const omittedCount = groups.length - maxListedGroups;
  return joinLabels([
    ...groups.slice(0, maxListedGroups).map(formatGroup),
    omittedCount <= 0
      ? undefined
      : omittedCount === 1
        ? l10n.t('1 more group')
        : l10n.t('{0} more groups', l10n.count(omittedCount)),
    foldedText,
  ]);
}

function noGroupText(completeness: Completeness, l10n: FormattingLocalizer): string {
  switch (completeness) {
    case 'complete':
      return l10n.t('no consumer group');
    case 'filtered':
      return l10n.t('no visible consumer group');
    case 'unavailable':
      return l10n.t('no known consumer group');
  }
}

/** A lens collapses ordinary spaces next to an icon. */
function withIcon(icon: string, text: string): string {
  return `\u00a0$(${icon})\u00a0${text}`;
}

/** Returns, for example, `3 partitions · 120 messages`. */
export function topicSizeText({ partitions, messages }: TopicSummary, l10n: FormattingLocalizer): string {
  return joinLabels([
    partitionsText(partitions, l10n),
    messages === undefined ? undefined : messagesText(messages, l10n),
  ]);
}
