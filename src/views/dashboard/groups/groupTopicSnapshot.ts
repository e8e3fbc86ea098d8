/**
 * Builds the snapshot of a group on the shown topics from its description and its lag history. Rows are
 * sorted by partition number and by consumer name, so that they keep their positions during a rebalance.
 */

import type { FormattingLocalizer } from '../../../base/formattingLocalizer.ts';
import { isPracticeClientId } from '../../../base/kafka/practiceClientId.ts';
import type { TopicPartition } from '../../../base/kafka/topicPartition.ts';
import { defaultSessionTimeoutMs } from '../../../client/consume/groupReader.ts';
import { listUnsubscribedTopics } from '../../../client/groups/groupsOfTopic.ts';
import { assignMemberNames, hasRemovableMembers } from '../../../client/groups/members.ts';
import type { GroupDetail, TopicInfo } from '../../../client/model.ts';
import { findOwnerIndex } from '../../../cluster/diagnosis/lag/findOwnerIndex.ts';
import type { PartitionProgress } from '../../../cluster/diagnosis/progress/groupProgress.ts';
import { findNotableMessage } from '../../../cluster/diagnosis/progress/needsAttention.ts';
import {
  describeSuspects,
  findSkippableMessage,
  findSuspects,
} from '../../../cluster/diagnosis/progress/singleOutMessage.ts';
import { summarizeProgress } from '../../../cluster/diagnosis/progress/summarizeProgress.ts';
import { findAckHint, type ListenerSource } from '../../../services/project/findAckHint.ts';
import type {
  ConsumerRow,
  GroupEvent,
  GroupTopicSnapshot,
  LagPoint,
  PartitionRow,
} from '../dashboardProtocol.ts';
import { describeBacklogs } from './describeBacklogs.ts';
import { findCommitHint } from './findCommitHint.ts';
import { buildSubtopologyRows, getTypeSpecificFields } from './groupKindRows.ts';
import { getAgeMs, toLagFields } from './lagFields.ts';
import type { LagHistory, LagSample } from './lagHistory.ts';
import { computeLagTrend } from './lagTrend.ts';
import { measurePace } from './pace.ts';
import { findBatchRate } from './processedRate.ts';
import { buildLagPoints } from './rates.ts';
import type { SampleColumns } from './sampleColumns.ts';
import { listProgress, listShownPartitions, measureRates, type ShownPartition } from './shownPartitions.ts';
import { addStatusTopics, toHeadlineText, toStatusText } from './statusText.ts';
import { sumReceived } from './sumReceived.ts';
import { buildTopicRows } from './topicRows.ts';

export interface SnapshotInput {
  readonly l10n: FormattingLocalizer;
  readonly detail: GroupDetail;
  readonly shownTopics: readonly TopicInfo[];
  /** True if the user has selected a topic, and the group also reads others. */
  readonly isFiltered?: boolean;
  /** The indexes of the partitions in `history`, if several topics are shown. */
  readonly columns?: SampleColumns | undefined;
  /** All topics of the cluster. */
  readonly topics?: readonly TopicInfo[];
  readonly code?: ListenerSource | undefined;
  readonly history: LagHistory;
  readonly isLagRecorded: boolean;
  readonly events: readonly GroupEvent[];
  readonly generation: number | null;
  readonly rebalancingSince: number | null;
  /**
   * The group's practice consumers that run in this VS Code window, including killed ones, keyed by client
   * ID.
   */
  readonly practice: ReadonlyMap<string, PracticeConsumerInfo>;
  /** The coordinator's `offsets.retention.minutes`, if the user may read it. */
  readonly retentionMinutes?: number | undefined;
  /** The session timeout of a killed practice consumer. With the consumer protocol, the cluster sets it. */
  readonly sessionTimeoutMs?: number | undefined;
  /** Only the chart points after this time are included. -Infinity includes all of them. */
  readonly since: number;
}

export interface PracticeConsumerInfo {
  readonly messagesPerSecond: number;
  readonly killed: boolean;
}

/** Converts a group's offsets and progress into one sample, indexed by partition number. */
export function createLagSample(
  detail: GroupDetail,
  topic: TopicInfo,
  ends: ReadonlyMap<number, number>,
  at: number,
): LagSample {
  const rows = listPartitionIds(topic).map((partition) => findPartition(detail, topic.name, partition));
  return {
    at,
    // The offsets of the progress are from the same measurement as its lag.
    ends: rows.map(
      ({ offsets, progress }, partition) => (progress?.offsets ?? offsets)?.end ?? ends.get(partition),
    ),
    committed: rows.map(({ offsets, progress }) => {
      if (detail.type !== 'share') return (progress?.offsets ?? offsets)?.committed;
      // Messages after the start offset can already be acknowledged.
      return offsets?.end === undefined || offsets.lag === undefined ? undefined : offsets.end - offsets.lag;
    }),
    lags: rows.map(({ progress }) => progress?.waiting),
    received: rows.map(({ progress }) => progress?.received),
    owners: rows.map(({ progress }) => progress && findOwnerIndex(progress, indexOfMember(detail, progress))),
    stopped: rows.map(({ progress }) => progress?.status === 'stopped'),
    ages: rows.map(({ progress }) => progress && getAgeMs(progress)),
    processedPerSecond: findBatchRate(rows.flatMap(({ progress }) => progress ?? [])),
  };
}

function indexOfMember({ members }: GroupDetail, { topic, partition }: TopicPartition): number {
  return members.findIndex(({ assignment }) =>
    assignment.some((item) => item.topic === topic && item.partitions.includes(partition)),
  );
}

function findPartition({ partitions, progress }: GroupDetail, topic: string, partition: number) {
  const matches = (item: TopicPartition): boolean => item.partition === partition && item.topic === topic;
  return { offsets: partitions.find(matches), progress: progress?.partitions.find(matches) };
}

export function buildGroupTopicSnapshot(input: SnapshotInput): GroupTopicSnapshot {
  const { detail, shownTopics, history, columns, since, isFiltered = false } = input;
  const samples = history.samples;
  const { progress } = detail;
  const topic = shownTopics.length === 1 ? shownTopics[0]?.name : undefined;
  const topics = listGroupTopics(detail);
  const names = assignMemberNames(detail.members);
  const shown = listShownPartitions(detail, shownTopics, samples, columns);
  const measured = listProgress(shown);
  const selected = isFiltered ? summarizeProgress(measured) : progress;
  const received = sumReceived({
    lags: measured.map(({ waiting }) => waiting),
    received: measured.map(({ received }) => received),
  });
  const rates = measureRates(shown);
  const trend = computeLagTrend(samples, shown);
  const points = buildLagPoints(samples, since);
  const hasOwners = detail.type !== 'share' && detail.members.length > 0;
  const ratedRows = shown.map((partition) => ({ ...partition, lag: partition.progress?.waiting ?? null }));
  const headline =
    progress && addStatusTopics(toHeadlineText(progress, received, input.l10n), progress, topic, input.l10n);
  // The members of a share group share partitions, so the history cannot count them.
  const showsBacklogs = selected?.waiting === 0 && detail.type !== 'share';
  const skippable = findSkippableMessage(detail);
  const suspects = findSuspects(detail);
  return {
    group: detail.groupId,
    topic: topic ?? '',
    isFiltered,
    total: toLagFields(progress),
    kind: detail.type ?? 'classic',
    topics,
    topicRows: buildTopicRows(detail, topics, input.l10n),
    state: detail.state,
    coordinator: detail.coordinator,
    retentionMinutes: input.retentionMinutes ?? null,
    assignor: detail.protocol,
    generation: input.generation,
    epoch: detail.epoch ?? null,
    canRemove: detail.members.length > 0 && hasRemovableMembers(detail),
    topology: buildSubtopologyRows(detail, input.topics ?? shownTopics),
    rebalancingSince: input.rebalancingSince,
    at: samples.at(-1)?.at ?? 0,
    partitions: shown.map((partition) => buildPartitionRow(partition, names, input)),
    consumers: buildConsumerRows(input, shown, names),
    ...toLagFields(selected),
    received,
    processedPerSecond: rates.consumedPerSecond ?? null,
    publishedPerSecond: rates.producedPerSecond ?? null,
    commitHint:
      findAckHint(progress, topic, input.code, input.l10n) ?? findShownCommitHint(input, shown) ?? null,
    backlogs: showsBacklogs ? describeBacklogs(samples, input.l10n) : undefined,
    trend,
    progress: headline ?? null,
    hold: progress?.hold,
    message: skippable ?? findNotableMessage(progress) ?? null,
    canSkipMessage: skippable !== undefined,
    suspectsNote: suspects && describeSuspects(suspects, input.l10n),
    pace: progress === undefined ? null : measurePace(progress, ratedRows, hasOwners, trend.kind),
    sessionTimeoutMs: input.sessionTimeoutMs ?? defaultSessionTimeoutMs,
    isLagRecorded: input.isLagRecorded,
    reset: since === Number.NEGATIVE_INFINITY,
    points: topic === undefined ? points.map(omitPartitions) : points,
    events: input.events,
  };
}

/**
 * Returns the topics on which the group has an assignment, a commit or progress, sorted by name. The source
 * topics of a Kafka Streams application come first, and the topics with old offsets come last.
 */
export function listGroupTopics(detail: GroupDetail): readonly string[] {
  const assigned = detail.members.flatMap((member) => member.assignment.map((entry) => entry.topic));
  const sources = detail.topology?.flatMap((subtopology) => subtopology.sourceTopics) ?? [];
  // A consumer that has left without a commit appears only in the progress.
  const partitions = [...detail.partitions, ...(detail.progress?.partitions ?? [])];
  const others = [...assigned, ...partitions.map((entry) => entry.topic)];
  const oldTopics = listUnsubscribedTopics(detail);
  const current = others.filter((topic) => !oldTopics.includes(topic));
  return [...new Set([...sources.toSorted(), ...current.sort(), ...oldTopics.toSorted()])];
}

function listPartitionIds(topic: TopicInfo): readonly number[] {
  return topic.partitions.map((partition) => partition.partition).sort((a, b) => a - b);
}

/** The chart of several topics has only the total and the highest time lag. */
function omitPartitions(point: LagPoint): LagPoint {
  const ages = point.ages.filter((age) => age !== null);
  return { ...point, lags: [], ages: ages.sort((a, b) => b - a).slice(0, 1) };
}

/** Returns the hint for the topic with the largest batch. Commits in the other topics do not matter. */
function findShownCommitHint(
  { detail, history, columns, l10n }: SnapshotInput,
  shown: readonly ShownPartition[],
): string | undefined {
  const [largest] = listProgress(shown).toSorted((a, b) => (b.received ?? 0) - (a.received ?? 0));
  if (largest === undefined) return undefined;
  if (columns === undefined) return findCommitHint(detail, largest.topic, history.samples, l10n);
  const indexes = shown
    .filter(({ topic }) => topic === largest.topic)
    .map((partition) => columns.find(partition) ?? -1);
  const samples = history.samples.map(({ at, committed, received }) => ({
    at,
    committed: indexes.map((index) => committed[index]),
    received: indexes.map((index) => received?.[index]),
  }));
  return findCommitHint(detail, largest.topic, samples, l10n);
}

function buildPartitionRow(
  shown: ShownPartition,
  names: ReadonlyMap<string, string>,
  { detail, history, l10n }: SnapshotInput,
): PartitionRow {
  const { topic, partition, leader, offsets, progress, memberIds } = shown;
  // The description and the progress come from separate requests, so their offsets differ under traffic.
  const measured = detail.type === 'share' ? undefined : progress?.offsets;
  const { end, committed } = measured ?? { end: shown.end, committed: offsets?.committed };
  return {
    topic,
    partition,
    leader,
    end: end ?? null,
    // JSON would turn Infinity, which represents Long.MAX_VALUE, into null.
    committed: committed === undefined ? null : Math.min(committed, Number.MAX_VALUE),
    startOffset: offsets?.startOffset ?? null,
    position: progress?.position ?? null,
    ...toLagFields(progress),
    offsetLag: findOffsetLag(shown, measured) ?? null,
    removed: offsets?.removed ?? 0,
    trend: computeLagTrend(history.samples, [shown]),
    progress: progress === undefined ? null : toStatusText(progress, l10n),
    owners: memberIds.flatMap((memberId) => names.get(memberId) ?? []),
  };
}

function findOffsetLag(
  { offsets, progress }: ShownPartition,
  measured: PartitionProgress['offsets'],
): number | undefined {
  // A commit between the two requests is not a difference from Kafka's tools.
  if (progress?.from !== (measured ?? offsets)?.committed) return progress?.waiting;
  return measured?.committed === undefined ? offsets?.lag : measured.end - measured.committed;
}

function buildConsumerRows(
  { detail, shownTopics, practice }: SnapshotInput,
  shown: readonly ShownPartition[],
  names: ReadonlyMap<string, string>,
): readonly ConsumerRow[] {
  // A share group does not report progress per consumer.
  const isShare = detail.type === 'share';
  const topicNames = new Set(shownTopics.map(({ name }) => name));
  const rows = detail.members.map((member): ConsumerRow => {
    const owned = shown.filter(({ memberIds }) => memberIds.includes(member.memberId));
    // The list is empty during a rebalance, and for a regular expression.
    const { subscribedTopics = [] } = member;
    const partitions = owned.map(({ partition }) => partition);
    const consumed = isShare ? null : (measureRates(owned).consumedPerSecond ?? null);
    return {
      name: names.get(member.memberId) ?? member.clientId,
      clientId: member.clientId,
      practice: isPracticeClientId(member.clientId),
      host: member.host.replace(/^\//, ''),
      partitions,
      ...getTypeSpecificFields(member, topicNames),
      perSecond: partitions.length === 0 ? 0 : consumed,
      otherTopicPartitions:
        member.assignment.reduce((sum, entry) => sum + entry.partitions.length, 0) - partitions.length,
      isSubscribed: subscribedTopics.length === 0 || subscribedTopics.some((topic) => topicNames.has(topic)),
      messagesPerSecond: practice.get(member.clientId)?.messagesPerSecond ?? null,
      killed: practice.get(member.clientId)?.killed ?? false,
    };
  });
  return rows.sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }));
}
