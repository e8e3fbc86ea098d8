/** What the coordinator does with groups of every kind: find them, take them out, put them back. */
import type { ConsumerGroup } from './consumer/group.ts';
import { type CoordinatorRecord, isWritten } from './coordinatorLog.ts';
import type { ClassicGroup } from './group.ts';
import { groupTombstone } from './records.ts';
import type { ShardState } from './shardState.ts';
import type { ShareGroup } from './share/group.ts';
import type { StreamsGroup } from './streams/group.ts';

export type AnyGroup = ClassicGroup | ModernGroup;
/** A group of any kind but the classic one. */
type ModernGroup = ConsumerGroup | ShareGroup | StreamsGroup;

export function findGroup(shard: ShardState, groupId: string): AnyGroup | undefined {
  return shard.groups.get(groupId) ?? findModernGroup(shard, groupId);
}

export function allGroups(shard: ShardState): readonly AnyGroup[] {
  const { groups, consumerGroups, shareGroups, streamsGroups } = shard;
  return [...groups.values(), ...consumerGroups.values(), ...shareGroups.values(), ...streamsGroups.values()];
}

/** Takes a group out, with its timers. */
export function removeGroup(shard: ShardState, { groupId }: AnyGroup): void {
  shard.timers.cancelGroup(groupId);
  shard.groups.delete(groupId);
  shard.consumerGroups.delete(groupId);
  shard.streamsGroups.delete(groupId);
  shard.shareGroups.delete(groupId);
}

/** Puts a group back that the log did not let go, unless there is another one by now. */
export function restoreGroup(shard: ShardState, group: AnyGroup): void {
  if (findGroup(shard, group.groupId) !== undefined) return;
  if (group.kind === 'classic') shard.groups.set(group.groupId, group);
  else if (group.kind === 'consumer') shard.consumerGroups.set(group.groupId, group);
  else if (group.kind === 'share') shard.shareGroups.set(group.groupId, group);
  else shard.streamsGroups.set(group.groupId, group);
}

/** What ends a group in the log. */
export function groupTombstones(group: AnyGroup): readonly CoordinatorRecord[] {
  return group.kind === 'classic' ? [groupTombstone(group.groupId)] : group.tombstones;
}

/**
 * Lets a classic group take the place of an empty one of another kind. Its offsets stay.
 * @returns false when the group has members, or the log does not let it go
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
