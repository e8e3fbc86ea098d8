/**
 * Updates a consumer group from the subscription and owned partitions that a member reports. This code serves
 * members of both the classic protocol and the consumer protocol.
 */
import { assert } from '../../assert.ts';
import type { ShardState } from '../shardState.ts';
import type { ConsumerGroupChange } from './consumerGroupChange.ts';
import type { ConsumerMember, ConsumerMemberMetadata } from './member.ts';
import { haveSameKeys } from './partitions.ts';
import { checkPattern, removeUnusedPatterns } from './patterns.ts';
import { reconcileConsumerMember } from './reconcile.ts';
import { isTargetAssignmentDue, targetMatchesTopics, updateTargetAssignment } from './targetAssignment.ts';

/** The data that a member reports in a heartbeat or a JoinGroup request. */
interface MemberUpdate {
  readonly metadata: ConsumerMemberMetadata;
  /** The partitions that the member owns, or null if the request omits them. */
  readonly owned: ReadonlySet<string> | null;
}

/**
 * Stores the member's metadata, computes a new target assignment if one is due, and reconciles the member
 * with its target.
 * @returns the updated member
 * @throws INVALID_REGULAR_EXPRESSION
 */
export function updateConsumerMember(
  shard: ShardState,
  change: ConsumerGroupChange,
  oldMember: ConsumerMember,
  update: MemberUpdate,
): ConsumerMember {
  if (updateSubscription(shard, change, oldMember, update.metadata)) {
    change.write({ type: 'group', epoch: change.group.epoch + 1 });
  }
  if (isTargetAssignmentDue(shard, change.group)) updateTargetAssignment(shard, change);
  const { group } = change;
  const { memberId } = oldMember;
  const member = group.members.get(memberId);
  assert(member !== undefined, `member ${memberId} is in its group`);
  const target = {
    epoch: group.targetEpoch,
    partitions: group.target(memberId),
    isFree: (partition: string) => !group.isOwnedByOtherMember(member, partition),
  };
  const next = reconcileConsumerMember(member, target, update.owned);
  if (next !== member) change.write({ type: 'assignment', memberId, assignment: next });
  return next;
}

/** Stores the member's metadata and returns true if the group needs a new assignment. */
function updateSubscription(
  shard: ShardState,
  change: ConsumerGroupChange,
  oldMember: ConsumerMember,
  metadata: ConsumerMemberMetadata,
): boolean {
  const { memberId } = oldMember;
  const oldTopics = change.group.subscribedTopics(oldMember);
  const { subscribedTopicRegex: pattern } = metadata;
  if (pattern && pattern !== oldMember.metadata.subscribedTopicRegex) checkPattern(pattern);
  const isNew = !change.group.members.has(memberId);
  if (isNew || JSON.stringify(metadata) !== JSON.stringify(oldMember.metadata)) {
    change.write({ type: 'member', memberId, metadata });
  }
  removeUnusedPatterns(change);
  const { group } = change;
  return (
    group.epoch === 0 ||
    !haveSameKeys(oldTopics, group.subscribedTopics({ ...oldMember, metadata })) ||
    (group.epoch === group.targetEpoch && !targetMatchesTopics(group, shard.topics))
  );
}
