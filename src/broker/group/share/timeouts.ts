/**
 * By when members of a share group are expected to be heard of. What late ones have of records they lose at
 * the partitions' leaders.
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

/** Expects the next heartbeat within the session timeout. */
export function scheduleShareSessionTimeout(shard: ShardState, groupId: string, memberId: string): void {
  const timeoutMs = getNumericGroupConfig(shard.configs, groupId, 'share.session.timeout.ms');
  shareTimers.scheduleSessionTimeout(shard, groupId, memberId, timeoutMs);
}

/** The log is read: members are expected to be heard of from now on. */
export function startShareGroups(shard: ShardState): void {
  for (const { groupId, members } of shard.shareGroups.values()) {
    for (const memberId of members.keys()) scheduleShareSessionTimeout(shard, groupId, memberId);
  }
}

/** The group without a member, in a new epoch: the others share its partitions with the next heartbeats. */
export function removeShareMember(group: ShareGroup, memberId: string): ShareGroupChange {
  const change = new ShareGroupChange(group);
  change.write({ type: 'assignment', memberId, assignment: null });
  change.write({ type: 'target', memberId, partitions: null });
  change.write({ type: 'member', memberId, metadata: null });
  change.write({ type: 'group', epoch: group.epoch + 1 });
  return change;
}
