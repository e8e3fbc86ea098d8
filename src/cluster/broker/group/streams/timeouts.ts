/** Schedules the session and revocation timeouts of streams group members. */
import { getNumericGroupConfig } from '../groupConfigs.ts';
import { MemberTimers, revocationTimerName } from '../memberTimers.ts';
import type { ShardState } from '../shardState.ts';
import type { StreamsMember } from './member.ts';
import type { StreamsGroup } from './streamsGroup.ts';
import { commitStreamsGroupChange, StreamsGroupChange, writeMemberTombstones } from './streamsGroupChange.ts';

export const streamsTimers: MemberTimers<StreamsGroup, StreamsGroupChange> = new MemberTimers({
  getGroups: ({ streamsGroups }) => streamsGroups,
  removeMember: removeStreamsMember,
  commit: commitStreamsGroupChange,
});

/** Restarts the member's session timeout. */
export function scheduleSessionTimeout(shard: ShardState, groupId: string, memberId: string): void {
  const timeoutMs = getNumericGroupConfig(shard.configs, groupId, 'streams.session.timeout.ms');
  streamsTimers.scheduleSessionTimeout(shard, groupId, memberId, timeoutMs);
}

/** Starts the timeouts of all streams groups after the log is loaded. */
export function startStreamsGroups(shard: ShardState): void {
  for (const { groupId, members } of shard.streamsGroups.values()) {
    for (const member of members.values()) {
      scheduleSessionTimeout(shard, groupId, member.memberId);
      updateRevocationTimeout(shard, groupId, member);
    }
  }
}

/**
 * If the member must revoke tasks, starts the timer that limits the revocation to its rebalance timeout.
 * Otherwise cancels that timer.
 */
export function updateRevocationTimeout(shard: ShardState, groupId: string, member: StreamsMember): void {
  const { memberId, state, metadata } = member;
  if (state !== 'unrevoked') shard.timers.cancel(groupId, revocationTimerName(memberId));
  else streamsTimers.scheduleRevocationTimeout(shard, groupId, member, metadata.rebalanceTimeoutMs);
}

/** Returns a change that removes a member and bumps the group epoch. Later heartbeats reassign its tasks. */
export function removeStreamsMember(group: StreamsGroup, memberId: string): StreamsGroupChange {
  const change = new StreamsGroupChange(group);
  writeMemberTombstones(change, memberId);
  const epoch = group.epoch + 1;
  change.write({ type: 'group', metadata: { ...group.metadata, epoch } });
  // If the group is now empty, reset the assignment timestamp, so that the next member to join does not have
  // to wait for `streams.assignment.interval.ms`.
  if (change.group.members.size === 0) change.write({ type: 'targets', epoch, at: 0 });
  group.inMemoryState.taskOffsets.delete(memberId);
  return change;
}
