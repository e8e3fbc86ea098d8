/** Checks and plans a change of a group's offsets in one topic, and deletes the offsets of a topic. */
import { UsageError } from '../../base/errors.ts';
import { errorCodes } from '../../formats/protocol/errors.ts';
import type { ClusterService } from '../clusterService.ts';
import { parseReadPosition, rejectEpochSeconds } from '../consume/readPosition.ts';
import { brokerError } from '../errors.ts';
import type { ResetRow, ResetTarget } from '../groups/offsetReset.ts';
import { previewReset } from '../groups/previewReset.ts';
import type { GroupDetail, GroupPartition, TopicInfo } from '../model.ts';

export interface ResetRequest {
  readonly topic: TopicInfo;
  /** If undefined, all partitions are reset. */
  readonly partitions: ReadonlySet<number> | undefined;
  readonly target: ResetTarget;
}

/** @throws {UsageError} */
export function parseResetTarget(text: string, option: string, now: number): ResetTarget {
  try {
    const position = parseReadPosition(text, option, now);
    if (position.kind === 'time') return { kind: 'time', timestamp: position.time };
    if (position.kind !== 'newest') return position;
  } catch (error) {
    // The error of `read` also offers -100 for the newest messages, which is not a target of a reset.
    if (!(error instanceof UsageError)) throw error;
  }
  throw new UsageError(
    `${option} ${text}: expected earliest, latest, an offset, or a time such as 2026-11-22T14:05, 14:05 or 10m`,
  );
}

/**
 * Returns the rows for `applyReset`, and changes nothing. A shift omits the partitions without a committed
 * offset, because it has no position to start from.
 * @throws {UsageError} if the request does not fit the topic or the group
 * @throws {KafkaError} if the group has members, or a partition has no leader
 */
export async function planGroupReset(
  service: ClusterService,
  group: GroupDetail,
  { topic: { name, partitions: existing }, partitions, target }: ResetRequest,
): Promise<readonly ResetRow[]> {
  const missing = [...(partitions ?? [])].find((partition) => partition >= existing.length);
  if (missing !== undefined)
    throw new UsageError(`${name} has no partition ${missing} (partition count: ${existing.length})`);
  requireNoMembers(group, 'reset offsets');
  const rows = (await previewReset(service, group, name, target)).filter(
    ({ partition }) => partitions?.has(partition) !== false,
  );
  if (rows.length < (partitions?.size ?? existing.length)) {
    const message = `Some partitions of ${name} have no leader. Try again when their brokers are running.`;
    throw brokerError(errorCodes.LEADER_NOT_AVAILABLE, message);
  }
  if (target.kind === 'offset')
    rejectEpochSeconds(
      target.offset,
      rows.map(({ to, lag }) => to + lag),
      Date.now(),
    );
  if (target.kind !== 'shift') return rows;
  const committed = rows.filter(({ from }) => from !== undefined);
  const uncommitted = rows.find(({ from }) => from === undefined);
  if (uncommitted !== undefined && (partitions !== undefined || committed.length === 0))
    throw new UsageError(
      `${group.groupId} has no committed offset in ${name}-${uncommitted.partition} to shift. Reset it to an offset instead`,
    );
  return committed;
}

/** @throws {KafkaError} the error that the coordinator would return, before the user confirms the change */
export function requireNoMembers({ groupId, members: { length } }: GroupDetail, action: string): void {
  if (length === 0) return;
  const count = length === 1 ? '1 active member' : `${length} active members`;
  throw brokerError(
    errorCodes.NON_EMPTY_GROUP,
    `${groupId} has ${count}. Stop its consumers before you ${action}.`,
  );
}

/** Returns the partitions of a topic in which the group has a committed offset or a start offset. */
export function listTopicOffsets({ partitions }: GroupDetail, topic: string): readonly GroupPartition[] {
  return partitions.filter(
    (item) => item.topic === topic && (item.committed ?? item.startOffset) !== undefined,
  );
}

/**
 * Deletes the group's offsets in one topic. Its offsets in other topics remain.
 * @throws {KafkaError} `GROUP_SUBSCRIBED_TO_TOPIC` or `NON_EMPTY_GROUP` if consumers still use the offsets
 */
export async function deleteTopicOffsets(
  { admin }: ClusterService,
  group: GroupDetail,
  topic: string,
): Promise<void> {
  if (group.type === 'share') return await admin.deleteShareOffsets(group.groupId, [topic]);
  const [failure] = (await admin.deleteGroupOffsets(group.groupId, listTopicOffsets(group, topic))).failures;
  if (failure !== undefined) throw failure.error;
}
