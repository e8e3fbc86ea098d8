/** Plans and executes a reset of a group's offsets in one topic, or in all its topics. */

import { type TopicPartition, toPartitionKey } from '../../base/kafka/topicPartition.ts';
import type { Localizer } from '../../base/localizer.ts';
import { type ActionResult, LeaderlessError } from '../actionResult.ts';
import type { ClusterService } from '../clusterService.ts';
import { findTopicInfo, groupByTopic } from '../connection/metadata.ts';
import type { GroupDetail, PartitionOffsets, TopicInfo } from '../model.ts';
import { findGroupTopics, type GroupTopics } from './findGroupTopics.ts';
import {
  createGroupPlan,
  createOutdatedResult,
  type GroupPlan,
  getTopicOffsets,
  listOffsetTopics,
  toOffsetsResult,
} from './groupPlan.ts';
import {
  describeMoveToEnd,
  planReset,
  type ResetPartition,
  type ResetRow,
  type ResetTarget,
  summarizeReset,
  type TopicReset,
} from './offsetReset.ts';
import { requireNoAbsentConsumers } from './stoppedMembers.ts';

/** Selects every existing topic in which the group has an offset. */
export const allTopics = Symbol('allTopics');

export interface ResetRequest {
  readonly topic: TopicInfo | typeof allTopics;
  /** If undefined, all partitions are reset. */
  readonly partitions?: ReadonlySet<number> | undefined;
  readonly target: ResetTarget;
}

export interface ResetPlan extends GroupPlan {
  readonly topics: readonly TopicInfo[];
  /** The offsets to overwrite. A caller may remove rows before the execution. */
  readonly rows: readonly ResetRow[];
  readonly summaries: readonly TopicReset[];
  /** Set for `allTopics`. An offset in a further topic makes the plan outdated. */
  readonly offsetTopics: ReadonlySet<string> | undefined;
  /** The partitions that are left out, because only a leader reports the valid offsets. */
  readonly leaderless: readonly TopicPartition[];
  /** The partitions that a shift leaves out, because they have no offset to start from. */
  readonly uncommitted: readonly number[];
  /** Returns the reason and the number of skipped messages, if the target is beyond every end. */
  readonly describeWarning: (l10n: Localizer) => string | undefined;
  /** Returns a warning if the user's permissions may hide topics of the group. */
  readonly describeGap: (l10n: Localizer) => string | undefined;
}

/** @throws {KafkaError} if the lookup of a time fails, because that partition would be moved to its end */
export async function planOffsetReset(
  service: ClusterService,
  group: GroupDetail,
  { topic, partitions, target }: ResetRequest,
): Promise<ResetPlan> {
  const {
    topics,
    mayHideTopics,
    unknownPartitions = [],
  }: GroupTopics = topic === allTopics ? await findGroupTopics(service, group) : { topics: [topic] };
  const requested = topics.flatMap(({ name, partitions: existing }) =>
    [...(partitions ?? existing.keys())].map((partition) => ({ topic: name, partition })),
  );
  const requestedKeys = new Set(requested.map(toPartitionKey));
  const allRanges = await service.offsets(topics.map(({ name }) => name));
  const ranges = allRanges.filter((range) => requestedKeys.has(toPartitionKey(range)));
  const availableKeys = new Set(ranges.map(toPartitionKey));
  const timeOffsets = await findTimeOffsets(service, ranges, target);
  const getOffset = indexOffsets(group, topics);
  const shareProgress = indexShareProgress(group, ranges);
  const positions = ranges.map((range) => ({
    ...range,
    ...shareProgress.get(toPartitionKey(range)),
    committed: getOffset(range),
    atTime: timeOffsets.get(toPartitionKey(range)),
  }));
  const rows = planReset(positions, target);
  const canMove = ({ from }: ResetRow): boolean => target.kind !== 'shift' || from !== undefined;
  return {
    ...createGroupPlan(service, group.groupId),
    topics,
    rows: rows.filter(canMove),
    summaries: groupByTopic(positions)
      .map(({ topic: name, items }) => summarizeReset(name, items, target))
      .sort((a, b) => (a.topic < b.topic ? -1 : 1)),
    offsetTopics: topic === allTopics ? new Set(listOffsetTopics(group)) : undefined,
    leaderless: [
      ...requested.filter((item) => !availableKeys.has(toPartitionKey(item))),
      ...unknownPartitions,
    ],
    uncommitted: rows.filter((row) => !canMove(row)).map(({ partition }) => partition),
    describeWarning: (l10n) => describeMoveToEnd(positions, target, l10n),
    describeGap(l10n) {
      if (!mayHideTopics) return undefined;
      return l10n.t('Your permissions may hide other topics of this group. They are not reset.');
    },
  };
}

/**
 * Sets the committed offsets, or the start offsets of a share group, in one request. The plan is outdated if
 * one of its offsets has changed, or one of its topics was deleted. A plan with leaderless partitions is
 * never `done`.
 * @throws {KafkaError} if no partition was changed, for example because the group has members
 */
export async function executeOffsetReset(service: ClusterService, plan: ResetPlan): Promise<ActionResult> {
  const { groupId, topics, rows, offsetTopics } = plan;
  const cluster = await service.metadata(topics.map(({ name }) => name));
  const exists = ({ name, id }: TopicInfo): boolean => {
    const current = findTopicInfo(cluster, name);
    return current !== undefined && current.id === id;
  };
  if (!topics.every(exists)) return createOutdatedResult(groupId);
  await requireNoAbsentConsumers(service, groupId);
  // Kafka has no conditional commit, so the offsets are compared as late as possible.
  const group = await service.describeGroup(groupId);
  const getOffset = indexOffsets(group, topics);
  const hasNewTopic = listOffsetTopics(group).some((name) => offsetTopics?.has(name) === false);
  if (hasNewTopic || rows.some((row) => getOffset(row) !== row.from)) return createOutdatedResult(groupId);
  const offsets = rows.map(({ topic, partition, to }) => ({ topic, partition, offset: to }));
  const { items, failures } =
    group.type === 'share'
      ? await service.admin.alterShareOffsets(groupId, offsets)
      : await service.admin.alterGroupOffsets(groupId, offsets);
  const leaderFailures = plan.leaderless.map((item) => ({ ...item, error: new LeaderlessError() }));
  return toOffsetsResult({ items, failures: [...failures, ...leaderFailures] }, (l10n) => {
    const names = [...new Set(rows.map(({ topic }) => topic))];
    if (names.length > 1)
      return l10n.t(
        'Offsets were reset in {0} topics. Partitions affected: {1}.',
        names.length,
        items.length,
      );
    return l10n.t('Offsets were reset in {0}. Partitions affected: {1}.', names.join(), items.length);
  });
}

function indexOffsets(group: GroupDetail, topics: readonly TopicInfo[]) {
  const offsets = new Map(topics.map(({ name }) => [name, getTopicOffsets(group, name)]));
  return ({ topic, partition }: TopicPartition): number | undefined => offsets.get(topic)?.get(partition);
}

/** Before Kafka 4.2, a share group has no lag, so any message after its start offset may be finished. */
function indexShareProgress({ partitions }: GroupDetail, ranges: readonly PartitionOffsets[]) {
  const highs = new Map(ranges.map((range) => [toPartitionKey(range), range.high]));
  const progress = new Map<string, Pick<ResetPartition, 'finishedAhead' | 'unfinished'>>();
  for (const item of partitions) {
    const { startOffset, start = 0, end, lag } = item;
    if (startOffset === undefined || end === undefined) continue;
    const finishedAhead = Math.max(0, end - Math.max(startOffset, start) - (lag ?? 0));
    const arrivedSince = Math.max(0, (highs.get(toPartitionKey(item)) ?? end) - end);
    const unfinished = lag === undefined ? undefined : lag + arrivedSince;
    progress.set(toPartitionKey(item), { finishedAhead, unfinished });
  }
  return progress;
}

async function findTimeOffsets(
  { admin }: ClusterService,
  ranges: readonly PartitionOffsets[],
  target: ResetTarget,
): Promise<ReadonlyMap<string, number | undefined>> {
  if (target.kind !== 'time') return new Map();
  const { items, failures } = await admin.offsetsForTimes(ranges, target.timestamp);
  if (failures[0] !== undefined) throw failures[0].error;
  return new Map(items.map((item) => [toPartitionKey(item), item.offset]));
}
