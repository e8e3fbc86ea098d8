/** By when threads of Kafka Streams are expected to be heard of, and to give up tasks. */
import { getNumericGroupConfig } from '../groupConfigs.ts';
import { MemberTimers, revocationTimer } from '../memberTimers.ts';
import type { ShardState } from '../shardState.ts';
import type { StreamsGroup } from './group.ts';
import { commitStreamsGroupChange, StreamsGroupChange, writeMemberTombstones } from './groupChange.ts';
import type { StreamsMember } from './member.ts';

export const streamsTimers: MemberTimers<StreamsGroup, StreamsGroupChange> = new MemberTimers({
  getGroups: ({ streamsGroups }) => streamsGroups,
  removeMember: removeStreamsMember,
  commit: commitStreamsGroupChange,
});

/** Expects the next heartbeat within the session timeout. */
export function scheduleSessionTimeout(shard: ShardState, groupId: string, memberId: string): void {
  const timeoutMs = getNumericGroupConfig(shard.configs, groupId, 'streams.session.timeout.ms');
  streamsTimers.scheduleSessionTimeout(shard, groupId, memberId, timeoutMs);
}

/** The log is read: members are expected to be heard of from now on. */
export function startStreamsGroups(shard: ShardState): void {
  for (const { groupId, members } of shard.streamsGroups.values()) {
    for (const member of members.values()) {
      scheduleSessionTimeout(shard, groupId, member.memberId);
      updateRevocationTimeout(shard, groupId, member);
    }
  }
}

/** Expects a member that was told to give up tasks to do so within its own rebalance timeout. */
export function updateRevocationTimeout(shard: ShardState, groupId: string, member: StreamsMember): void {
  const { memberId, state, metadata } = member;
  if (state !== 'unrevoked') shard.timers.cancel(groupId, revocationTimer(memberId));
  else streamsTimers.scheduleRevocationTimeout(shard, groupId, member, metadata.rebalanceTimeoutMs);
}

/** The group without a member, in a new epoch: the others share its tasks with the next heartbeats. */
export function removeStreamsMember(group: StreamsGroup, memberId: string): StreamsGroupChange {
  const change = new StreamsGroupChange(group);
  writeMemberTombstones(change, memberId);
  const epoch = group.epoch + 1;
  change.write({ type: 'group', metadata: { ...group.metadata, epoch } });
  // Who comes next begins anew, and need not wait.
  if (change.group.members.size === 0) change.write({ type: 'targets', epoch, at: 0 });
  group.transient.taskOffsets.delete(memberId);
  return change;
}
