/**
 * Builds the snapshot of one group on one topic from the group's description and its lag history. Rows are
 * sorted by partition number and by consumer name, so that they keep their positions during a rebalance.
 */

import type { FormattingLocalizer } from '../../../base/formattingLocalizer.ts';
import { isPracticeClientId } from '../../../base/practiceClientId.ts';
import type { TopicPartition } from '../../../base/topicPartition.ts';
import { defaultSessionTimeoutMs } from '../../../client/consume/groupReader.ts';
import { listUnsubscribedTopics } from '../../../client/groups/groupsOfTopic.ts';
import { getMemberName, isRemovable } from '../../../client/groups/members.ts';
import type { GroupDetail, GroupMember, TopicInfo } from '../../../client/model.ts';
import { findSkippableMessage } from '../../../cluster/diagnosis/progress/findBlockingMessages.ts';
import type { Progress } from '../../../cluster/diagnosis/progress/groupProgress.ts';
import { findNotableMessage } from '../../../cluster/diagnosis/progress/needsAttention.ts';
import { summarizeProgress } from '../../../cluster/diagnosis/progress/summarizeProgress.ts';
import { findAckHint, type ListenerSource } from '../../../services/project/findAckHint.ts';
import type {
  ConsumerRow,
  GroupEvent,
  GroupTopicSnapshot,
  LagFields,
  PartitionRow,
} from '../dashboardProtocol.ts';
import { findCommitHint } from './findCommitHint.ts';
import { buildSubtopologyRows, getTypeSpecificFields } from './groupKindRows.ts';
import type { LagHistory, LagSample } from './lagHistory.ts';
import { measurePace } from './pace.ts';
import { findBatchRate, findProcessedRate } from './processedRate.ts';
import {
  buildLagPoints,
  computeLagTrend,
  computePartitionRates,
  type PartitionRates,
  sumRates,
} from './rates.ts';
import { toHeadlineText, toStatusText } from './statusText.ts';
import { sumReceived } from './sumReceived.ts';

export interface SnapshotInput {
  readonly l10n: FormattingLocalizer;
  readonly detail: GroupDetail;
  readonly topic: TopicInfo;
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
    ends: rows.map(({ offsets }, partition) => offsets?.end ?? ends.get(partition)),
    committed: rows.map(({ offsets }) => {
      if (detail.type !== 'share') return offsets?.committed;
      // Messages after the start offset can already be acknowledged.
      return offsets?.end === undefined || offsets.lag === undefined ? undefined : offsets.end - offsets.lag;
    }),
    lags: rows.map(({ progress }) => progress?.waiting),
    received: rows.map(({ progress }) => progress?.received),
    ages: rows.map(({ progress }) => progress && getAgeMs(progress)),
    processedPerSecond: findBatchRate(rows.flatMap(({ progress }) => progress ?? [])),
  };
}

function findPartition({ partitions, progress }: GroupDetail, topic: string, partition: number) {
  const matches = (item: TopicPartition): boolean => item.partition === partition && item.topic === topic;
  return { offsets: partitions.find(matches), progress: progress?.partitions.find(matches) };
}

function getAgeMs({ waiting, oldestAgeMs }: Progress): number | undefined {
  return waiting === 0 ? 0 : oldestAgeMs;
}

export function buildGroupTopicSnapshot(input: SnapshotInput): GroupTopicSnapshot {
  const { detail, topic, history, practice, since } = input;
  const samples = history.samples;
  const { progress } = detail;
  const names = assignMemberNames(detail.members);
  const partitionIds = listPartitionIds(topic);
  const rates = partitionIds.map((partition) => computePartitionRates(samples, partition));
  const owners = mapPartitionOwners(detail.members, topic.name, names);
  const partitions = partitionIds.map((partition, index) =>
    buildPartitionRow(input, partition, rates[index] ?? noRates, owners.get(partition)),
  );
  const consumers = buildConsumerRows(detail, topic.name, names, rates, practice);
  const inTopic = progress?.partitions.filter((item) => item.topic === topic.name) ?? [];
  const total = summarizeProgress(inTopic);
  const received = sumReceived({
    lags: inTopic.map(({ waiting }) => waiting),
    received: inTopic.map(({ received }) => received),
  });
  const totalRates =
    total.pace === undefined
      ? sumRates(rates)
      : { producedPerSecond: total.pace.arrivingPerSecond, consumedPerSecond: total.pace.processedPerSecond };
  const [lastPoint] = buildLagPoints(samples, samples.at(-2)?.at ?? Number.NEGATIVE_INFINITY);
  const isRateHidden = samples.at(-1)?.processedPerSecond === null;
  const hasOwners = detail.type !== 'share' && detail.members.length > 0;
  const ratedRows = partitions.map((row, index) => ({ ...row, ...(rates[index] ?? noRates) }));
  const skippable = findSkippableMessage(detail);
  return {
    group: detail.groupId,
    topic: topic.name,
    kind: detail.type ?? 'classic',
    topics: listGroupTopics(detail),
    state: detail.state,
    coordinator: detail.coordinator,
    retentionMinutes: input.retentionMinutes ?? null,
    assignor: detail.protocol,
    generation: input.generation,
    epoch: detail.epoch ?? null,
    canRemove: detail.members.some((member) => isRemovable(detail, member)),
    topology: buildSubtopologyRows(detail, input.topics ?? [topic]),
    rebalancingSince: input.rebalancingSince,
    at: samples.at(-1)?.at ?? 0,
    partitions,
    consumers,
    ...toLagFields(total),
    received,
    processedPerSecond: findProcessedRate(inTopic, lastPoint?.consumed),
    commitHint:
      findAckHint(progress, topic.name, input.code, input.l10n) ??
      findCommitHint(detail, topic.name, samples, input.l10n) ??
      null,
    trend: computeLagTrend(isRateHidden ? noRates : totalRates, total.waiting),
    progress: progress === undefined ? null : toHeadlineText(progress, received, input.l10n),
    hold: progress?.hold,
    message: skippable ?? findNotableMessage(progress) ?? null,
    canSkipMessage: skippable !== undefined,
    pace: progress === undefined ? null : measurePace(progress, ratedRows, hasOwners),
    sessionTimeoutMs: input.sessionTimeoutMs ?? defaultSessionTimeoutMs,
    isLagRecorded: input.isLagRecorded,
    reset: since === Number.NEGATIVE_INFINITY,
    points: buildLagPoints(samples, since),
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

/**
 * Maps member IDs to display names: the program or client ID, plus a number if several members share it.
 * Numbers follow the order of member IDs, so they are stable while the membership is unchanged.
 */
export function assignMemberNames(members: readonly GroupMember[]): ReadonlyMap<string, string> {
  const names = new Map<string, string>();
  const sorted = [...members].sort((a, b) => (a.memberId < b.memberId ? -1 : 1));
  for (const member of sorted) {
    const name = getMemberName(member);
    const duplicates = sorted.filter((other) => getMemberName(other) === name);
    names.set(member.memberId, duplicates.length === 1 ? name : `${name} #${duplicates.indexOf(member) + 1}`);
  }
  return names;
}

const noRates: PartitionRates = { producedPerSecond: undefined, consumedPerSecond: undefined };

function listPartitionIds(topic: TopicInfo): readonly number[] {
  return topic.partitions.map((partition) => partition.partition).sort((a, b) => a - b);
}

function mapPartitionOwners(
  members: readonly GroupMember[],
  topic: string,
  names: ReadonlyMap<string, string>,
): ReadonlyMap<number, string> {
  const owners = new Map<number, string>();
  for (const member of members) {
    for (const partition of getAssignedPartitions(member, topic)) {
      const name = names.get(member.memberId) ?? member.clientId;
      const previous = owners.get(partition);
      owners.set(partition, previous === undefined ? name : `${previous}, ${name}`);
    }
  }
  return owners;
}

function getAssignedPartitions(member: GroupMember, topic: string): readonly number[] {
  return member.assignment
    .filter((entry) => entry.topic === topic)
    .flatMap((entry) => entry.partitions)
    .sort((a, b) => a - b);
}

function buildPartitionRow(
  { detail, topic, history, l10n }: SnapshotInput,
  partition: number,
  rates: PartitionRates,
  consumer: string | undefined,
): PartitionRow {
  const { offsets, progress } = findPartition(detail, topic.name, partition);
  return {
    partition,
    leader: topic.partitions.find((info) => info.partition === partition)?.leader ?? -1,
    end: history.samples.at(-1)?.ends[partition] ?? null,
    committed: offsets?.committed ?? null,
    startOffset: offsets?.startOffset ?? null,
    position: progress?.position ?? null,
    ...toLagFields(progress),
    // The offsets and the progress come from separate requests. A commit between them is not a difference.
    offsetLag: (progress?.from === offsets?.committed ? offsets?.lag : progress?.waiting) ?? null,
    removed: offsets?.removed ?? 0,
    trend: computeLagTrend(rates, progress?.waiting),
    progress: progress === undefined ? null : toStatusText(progress, l10n),
    consumer: consumer ?? null,
  };
}

function toLagFields(progress: Progress | undefined): LagFields {
  return {
    lag: progress?.waiting ?? null,
    isApproximate: progress?.isApproximate ?? false,
    timeLagMs: (progress && getAgeMs(progress)) ?? null,
  };
}

function buildConsumerRows(
  { members, type, progress }: GroupDetail,
  topic: string,
  names: ReadonlyMap<string, string>,
  rates: readonly PartitionRates[],
  practice: ReadonlyMap<string, PracticeConsumerInfo>,
): readonly ConsumerRow[] {
  // A share group does not report progress per consumer.
  const isShare = type === 'share';
  const inTopic = progress?.partitions.filter((item) => item.topic === topic);
  const measured = new Map(inTopic?.map((item) => [item.partition, item]));
  const rows = members.map((member): ConsumerRow => {
    const partitions = getAssignedPartitions(member, topic);
    const owned = partitions.flatMap((partition) => measured.get(partition) ?? []);
    const sampled = sumRates(partitions.map((partition) => rates[partition] ?? noRates));
    const consumed = isShare ? null : findProcessedRate(owned, sampled.consumedPerSecond);
    return {
      name: names.get(member.memberId) ?? member.clientId,
      clientId: member.clientId,
      practice: isPracticeClientId(member.clientId),
      host: member.host.replace(/^\//, ''),
      partitions,
      ...getTypeSpecificFields(member, topic),
      perSecond: partitions.length === 0 ? 0 : consumed,
      otherTopicPartitions:
        member.assignment.reduce((sum, entry) => sum + entry.partitions.length, 0) - partitions.length,
      messagesPerSecond: practice.get(member.clientId)?.messagesPerSecond ?? null,
      killed: practice.get(member.clientId)?.killed ?? false,
    };
  });
  return rows.sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }));
}
