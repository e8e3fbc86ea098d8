/** Plans and executes a reset of a group's offsets in one topic. */
import type { Localizer } from '../../base/localizer.ts';
import { type ActionResult, LeaderlessError } from '../actionResult.ts';
import type { PartitionFailure } from '../adminService.ts';
import type { ClusterService } from '../clusterService.ts';
import { findTopicInfo } from '../connection/metadata.ts';
import type { GroupDetail, PartitionOffsets, TopicInfo } from '../model.ts';
import {
  createGroupPlan,
  createOutdatedResult,
  type GroupPlan,
  getTopicOffsets,
  toOffsetsResult,
} from './groupPlan.ts';
import { describeMoveToEnd, planReset, type ResetRow, type ResetTarget } from './offsetReset.ts';

export interface ResetRequest {
  readonly topic: TopicInfo;
  /** If undefined, all partitions are reset. */
  readonly partitions?: ReadonlySet<number> | undefined;
  readonly target: ResetTarget;
}

export interface ResetPlan extends GroupPlan {
  readonly topic: TopicInfo;
  /** The offsets to overwrite. A caller may remove rows before the execution. */
  readonly rows: readonly ResetRow[];
  /** The partitions that are left out, because only a leader reports the valid offsets. */
  readonly leaderless: readonly number[];
  /** The partitions that a shift leaves out, because they have no offset to start from. */
  readonly uncommitted: readonly number[];
  /** Returns the reason and the number of skipped messages, if the target is beyond the end. */
  readonly describeWarning: (l10n: Localizer) => string | undefined;
}

/** @throws {KafkaError} if the lookup of a time fails, because that partition would be moved to its end */
export async function planOffsetReset(
  service: ClusterService,
  group: GroupDetail,
  { topic, partitions, target }: ResetRequest,
): Promise<ResetPlan> {
  const requested = partitions ?? new Set(topic.partitions.keys());
  const ranges = (await service.offsets([topic.name])).filter(({ partition }) => requested.has(partition));
  const available = new Set(ranges.map(({ partition }) => partition));
  const timeOffsets = await findTimeOffsets(service, ranges, target);
  const offsets = getTopicOffsets(group, topic.name);
  const positions = ranges.map((range) => ({
    ...range,
    committed: offsets.get(range.partition),
    atTime: timeOffsets.get(range.partition),
  }));
  const rows = planReset(positions, target);
  const canMove = ({ from }: ResetRow): boolean => target.kind !== 'shift' || from !== undefined;
  return {
    ...createGroupPlan(service, group.groupId),
    topic,
    rows: rows.filter(canMove),
    leaderless: [...requested].filter((partition) => !available.has(partition)),
    uncommitted: rows.filter((row) => !canMove(row)).map(({ partition }) => partition),
    describeWarning: (l10n) => describeMoveToEnd(positions, target, l10n),
  };
}

/**
 * Sets the committed offsets, or the start offsets of a share group. The plan is outdated if one of its
 * offsets has changed, or its topic was deleted. A plan with leaderless partitions is never `done`.
 * @throws {KafkaError} if no partition was changed, for example because the group has members
 */
export async function executeOffsetReset(service: ClusterService, plan: ResetPlan): Promise<ActionResult> {
  const { groupId, topic, rows } = plan;
  const currentTopic = findTopicInfo(await service.metadata([topic.name]), topic.name);
  if (currentTopic === undefined || currentTopic.id !== topic.id) return createOutdatedResult(groupId);
  // Kafka has no conditional commit, so the offsets are compared as late as possible.
  const group = await service.describeGroup(groupId);
  const current = getTopicOffsets(group, topic.name);
  if (rows.some(({ partition, from }) => current.get(partition) !== from))
    return createOutdatedResult(groupId);
  const offsets = rows.map(({ partition, to }) => ({ topic: topic.name, partition, offset: to }));
  const { items, failures } =
    group.type === 'share'
      ? await service.admin.alterShareOffsets(groupId, offsets)
      : await service.admin.alterGroupOffsets(groupId, offsets);
  return toOffsetsResult({ items, failures: [...failures, ...listLeaderFailures(plan)] }, (l10n) =>
    l10n.t('Offsets were reset in {0}. Partitions affected: {1}.', topic.name, items.length),
  );
}

async function findTimeOffsets(
  { admin }: ClusterService,
  ranges: readonly PartitionOffsets[],
  target: ResetTarget,
): Promise<ReadonlyMap<number, number | undefined>> {
  if (target.kind !== 'time') return new Map();
  const { items, failures } = await admin.offsetsForTimes(ranges, target.timestamp);
  if (failures[0] !== undefined) throw failures[0].error;
  return new Map(items.map(({ partition, offset }) => [partition, offset]));
}

function listLeaderFailures({ topic, leaderless }: ResetPlan): readonly PartitionFailure[] {
  const error = new LeaderlessError();
  return leaderless.map((partition) => ({ topic: topic.name, partition, error }));
}
