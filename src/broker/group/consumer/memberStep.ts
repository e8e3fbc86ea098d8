/**
 * What becomes of a group when a member says what it reads and what it has, in whichever protocol it says so.
 */
import { assert } from '../../assert.ts';
import type { RequestContext, ShardState } from '../shardState.ts';
import type { ConsumerGroupChange } from './groupChange.ts';
import type { ConsumerMember, ConsumerMemberMetadata } from './member.ts';
import { haveSameKeys } from './partitions.ts';
import { checkPattern, refreshPatterns } from './patterns.ts';
import { reconcileConsumerMember } from './reconcile.ts';
import { isTargetAssignmentDue, targetMatchesTopics, updateTargetAssignment } from './targets.ts';

/** What a member says. */
interface MemberUpdate {
  readonly metadata: ConsumerMemberMetadata;
  /** The partitions that it has; null when it did not say. */
  readonly owned: ReadonlySet<string> | null;
  readonly context: RequestContext;
}

/**
 * Takes down what a member says of itself, makes new targets when they are due, and brings the member nearer
 * to its own.
 * @returns the member as it is then
 * @throws Refusal with INVALID_REGULAR_EXPRESSION
 */
export function updateConsumerMember(
  shard: ShardState,
  change: ConsumerGroupChange,
  oldMember: ConsumerMember,
  update: MemberUpdate,
): ConsumerMember {
  if (updateSubscription(shard, change, oldMember, update)) {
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

/** @returns whether the group needs another assignment */
function updateSubscription(
  shard: ShardState,
  change: ConsumerGroupChange,
  oldMember: ConsumerMember,
  { metadata, context }: MemberUpdate,
): boolean {
  const { memberId } = oldMember;
  const oldTopics = change.group.subscribedTopics(oldMember);
  const { subscribedTopicRegex: pattern } = metadata;
  if (pattern && pattern !== oldMember.metadata.subscribedTopicRegex) checkPattern(pattern);
  const isNew = !change.group.members.has(memberId);
  if (isNew || JSON.stringify(metadata) !== JSON.stringify(oldMember.metadata)) {
    change.write({ type: 'member', memberId, metadata });
  }
  const havePatternsChanged = refreshPatterns(shard, change, (topic) =>
    context.rights.may('describe', 'topic', topic),
  );
  const { group } = change;
  return (
    group.epoch === 0 ||
    havePatternsChanged ||
    !haveSameKeys(oldTopics, group.subscribedTopics({ ...oldMember, metadata })) ||
    (group.epoch === group.targetEpoch && !targetMatchesTopics(group, shard.topics))
  );
}
