/** Functions that find, remove and restore a group of any type. */

import { errorCodes } from '../../../formats/protocol/errors.ts';
import { ApiError } from '../controller/apiError.ts';
import type { ClassicGroup } from './classicGroup.ts';
import type { ConsumerGroup } from './consumer/consumerGroup.ts';
import { type CoordinatorRecord, isWritten } from './coordinatorLog.ts';
import { groupTombstone } from './records.ts';
import type { ShardState } from './shardState.ts';
import type { ShareGroup } from './share/shareGroup.ts';
import type { StreamsGroup } from './streams/streamsGroup.ts';

export type AnyGroup = ClassicGroup | ModernGroup;
/** A consumer, share or streams group. The coordinator computes the assignment of these groups. */
type ModernGroup = ConsumerGroup | ShareGroup | StreamsGroup;

export function findGroup(shard: ShardState, groupId: string): AnyGroup | undefined {
  return shard.groups.get(groupId) ?? findModernGroup(shard, groupId);
}

export function groupNotFound(shard: ShardState, groupId: string, type: 'Consumer' | 'Streams'): ApiError {
  const hasOtherType = findGroup(shard, groupId) !== undefined;
  const message = hasOtherType
    ? `Group ${groupId} is not a ${type.toLowerCase()} group.`
    : `${type} group ${groupId} not found.`;
  return new ApiError(errorCodes.GROUP_ID_NOT_FOUND, message);
}

export function allGroups(shard: ShardState): readonly AnyGroup[] {
  const { groups, consumerGroups, shareGroups, streamsGroups } = shard;
  return [...groups.values(), ...consumerGroups.values(), ...shareGroups.values(), ...streamsGroups.values()];
}

/** Removes a group and cancels its timers. */
export function removeGroup(shard: ShardState, { groupId }: AnyGroup): void {
  shard.timers.cancelGroup(groupId);
  shard.groups.delete(groupId);
  shard.consumerGroups.delete(groupId);
  shard.streamsGroups.delete(groupId);
  shard.shareGroups.delete(groupId);
  shard.stableSinceMs.delete(groupId);
}

/**
 * Undoes `removeGroup` when the group's tombstones could not be written to the log. Does nothing if another
 * group has taken the group ID in the meantime.
 */
export function restoreGroup(shard: ShardState, group: AnyGroup): void {
  if (findGroup(shard, group.groupId) !== undefined) return;
  if (group.kind === 'classic') shard.groups.set(group.groupId, group);
  else if (group.kind === 'consumer') shard.consumerGroups.set(group.groupId, group);
  else if (group.kind === 'share') shard.shareGroups.set(group.groupId, group);
  else shard.streamsGroups.set(group.groupId, group);
}

/** Returns the tombstones that delete a group from the log. */
export function groupTombstones(group: AnyGroup): readonly CoordinatorRecord[] {
  return group.kind === 'classic' ? [groupTombstone(group.groupId)] : group.tombstones;
}

/**
 * Removes an empty consumer, share or streams group so that a classic group can use its ID. The committed
 * offsets are retained.
 * @returns false if the group has members or the tombstones cannot be written
 */
export function removeEmptyModernGroup(shard: ShardState, groupId: string): boolean {
  const group = findModernGroup(shard, groupId);
  if (group === undefined) return true;
  if (group.state !== 'Empty') return false;
  removeGroup(shard, group);
  shard.log.append(groupTombstones(group), (error) => {
    if (!isWritten(error)) restoreGroup(shard, group);
  });
  return findModernGroup(shard, groupId) === undefined;
}

function findModernGroup(
  { consumerGroups, shareGroups, streamsGroups }: ShardState,
  groupId: string,
): ModernGroup | undefined {
  return consumerGroups.get(groupId) ?? shareGroups.get(groupId) ?? streamsGroups.get(groupId);
}
