/**
 * Schedules the session timeouts of share group members. Partition leaders release the records held by a
 * member that times out.
 */
import { getNumericGroupConfig } from '../groupConfigs.ts';
import { MemberTimers } from '../memberTimers.ts';
import type { ShardState } from '../shardState.ts';
import type { ShareGroup } from './shareGroup.ts';
import { commitShareGroupChange, ShareGroupChange } from './shareGroupChange.ts';

export const shareTimers: MemberTimers<ShareGroup, ShareGroupChange> = new MemberTimers({
  getGroups: ({ shareGroups }) => shareGroups,
  removeMember: removeShareMember,
  commit: commitShareGroupChange,
});

/** Restarts the member's session timeout. */
export function scheduleShareSessionTimeout(shard: ShardState, groupId: string, memberId: string): void {
  const timeoutMs = getNumericGroupConfig(shard.configs, groupId, 'share.session.timeout.ms');
  shareTimers.scheduleSessionTimeout(shard, groupId, memberId, timeoutMs);
}

/** Starts the timeouts of all share groups after the log is loaded. */
export function startShareGroups(shard: ShardState): void {
  for (const { groupId, members } of shard.shareGroups.values()) {
    for (const memberId of members.keys()) scheduleShareSessionTimeout(shard, groupId, memberId);
  }
}

/**
 * Returns a change that removes a member and bumps the group epoch. Later heartbeats reassign its partitions.
 */
export function removeShareMember(group: ShareGroup, memberId: string): ShareGroupChange {
  const change = new ShareGroupChange(group);
  change.write({ type: 'assignment', memberId, assignment: null });
  change.write({ type: 'target', memberId, partitions: null });
  change.write({ type: 'member', memberId, metadata: null });
  change.write({ type: 'group', epoch: group.epoch + 1 });
  return change;
}
