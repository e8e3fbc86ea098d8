/**
 * Removes empty groups on a DeleteGroups request or when their offsets expire. The group is removed from
 * memory immediately, so that no member can join it. Its offsets are removed after the tombstones are
 * written.
 */
import { toPartitionKey } from '../../../base/kafka/topicPartition.ts';
import { errorCodes } from '../../../formats/protocol/errors.ts';
import {
  type AnyGroup,
  allGroups,
  findGroup,
  groupTombstones,
  removeGroup,
  restoreGroup,
} from './anyGroup.ts';
import { isWritten } from './coordinatorLog.ts';
import { deletedGroup, toCoordinatorError } from './errorResponses.ts';
import { applyOffset } from './loading.ts';
import type { DeletedGroup, Respond } from './messageTypes.ts';
import type { CommittedOffset } from './offsetStore.ts';
import { offsetTombstone } from './records.ts';
import type { ShardState } from './shardState.ts';

interface Removal {
  readonly groupId: string;
  readonly offsets: readonly { readonly topic: string; readonly partition: number }[];
  /** Undefined if only offsets are removed. */
  readonly group: AnyGroup | undefined;
}

/** Handles DeleteGroups. The result for each group is NONE, GROUP_ID_NOT_FOUND or NON_EMPTY_GROUP. */
export function deleteGroups(
  shard: ShardState,
  groupIds: readonly string[],
  respond: Respond<readonly DeletedGroup[]>,
): void {
  const results = groupIds.map((groupId) => {
    const group = findGroup(shard, groupId);
    if (group === undefined) return deletedGroup(groupId, errorCodes.GROUP_ID_NOT_FOUND);
    return deletedGroup(groupId, group.state === 'Empty' ? errorCodes.NONE : errorCodes.NON_EMPTY_GROUP);
  });
  const accepted = new Set(results.filter(({ errorCode }) => errorCode === 0).map(({ groupId }) => groupId));
  const removals = [...accepted].map((groupId) => ({
    groupId,
    group: findGroup(shard, groupId),
    offsets: listPartitions(shard, groupId),
  }));
  commitRemovals(shard, removals, (error) => {
    const code = toCoordinatorError(error);
    respond(results.map((result) => (result.errorCode === 0 ? deletedGroup(result.groupId, code) : result)));
  });
}

/** Removes expired offsets, and groups that have neither members nor offsets left. */
export function removeExpiredOffsetsAndGroups(shard: ShardState): void {
  const removals: Removal[] = [];
  for (const group of allGroups(shard)) {
    const { groupId } = group;
    // Share groups never expire (KIP-932).
    if (group.kind === 'share') continue;
    const allOffsets = listPartitions(shard, groupId);
    const offsets = allOffsets.filter(({ topic, partition }) => isExpired(shard, group, topic, partition));
    const isGroupExpired = group.state === 'Empty' && offsets.length === allOffsets.length;
    if (isGroupExpired || offsets.length > 0)
      removals.push({ groupId, offsets, group: isGroupExpired ? group : undefined });
  }
  commitRemovals(shard, removals, () => {});
}

/** Returns each partition that has an offset, also if it is being written or in an open transaction. */
function listPartitions({ offsets, transactionalOffsets }: ShardState, groupId: string): Removal['offsets'] {
  const partitions = [...offsets.partitions(groupId), ...transactionalOffsets.partitions(groupId)];
  return [...new Map(partitions.map((item) => [toPartitionKey(item), item])).values()];
}

function commitRemovals(
  shard: ShardState,
  removals: readonly Removal[],
  done: (error: number) => void,
): void {
  const records = removals.flatMap(({ groupId, group, offsets }) => [
    ...offsets.map(({ topic, partition }) => offsetTombstone(groupId, topic, partition)),
    ...(group === undefined ? [] : groupTombstones(group)),
  ]);
  for (const { groupId, group } of removals) {
    if (group === undefined) continue;
    removeGroup(shard, group);
    shard.onEvent({ type: 'removed', at: shard.timers.now, groupId });
  }
  shard.log.append(records, (error) => {
    for (const { groupId, group, offsets } of removals) {
      if (isWritten(error)) {
        for (const { topic, partition } of offsets) applyOffset(shard, groupId, topic, partition, null);
      } else if (group !== undefined) {
        restoreGroup(shard, group);
      }
    }
    done(error);
  });
}

/**
 * Returns true if the retention period of an offset has passed (KIP-211). For a classic group, the period
 * normally starts when the group becomes empty. It starts at the time of the commit if the group never had
 * members, or if it is stable and no longer subscribes to the topic. For other group types, it always starts
 * at the time of the commit. The restore of a snapshot starts it again.
 */
function isExpired(shard: ShardState, group: AnyGroup, topic: string, partition: number): boolean {
  const committed = shard.offsets.get(group.groupId, topic, partition);
  if (committed === undefined || shard.offsets.isPending(group.groupId, topic, partition)) return false;
  if (shard.transactionalOffsets.has(group.groupId, topic, partition)) return false;
  if (group.isSubscribedTo(topic)) return false;
  const startMs = retentionStartMs(group, committed);
  if (startMs === undefined) return false;
  const { offsetsRetentionMs, restoredAtMs = 0 } = shard.configs;
  const ageSince = (timeMs: number): number => shard.timers.now - Math.max(timeMs, restoredAtMs);
  const { commitTimestamp, expireTimestamp } = committed;
  if (expireTimestamp !== -1) return ageSince(commitTimestamp) >= expireTimestamp - commitTimestamp;
  return ageSince(startMs) >= offsetsRetentionMs;
}

function retentionStartMs(group: AnyGroup, { commitTimestamp }: CommittedOffset): number | undefined {
  if (group.kind !== 'classic' || group.protocolType === null) return commitTimestamp;
  if (group.state === 'Empty') return group.stateTimestamp === -1 ? commitTimestamp : group.stateTimestamp;
  return group.state === 'Stable' && group.knowsSubscribedTopics ? commitTimestamp : undefined;
}
