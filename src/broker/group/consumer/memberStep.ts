/**
 * What becomes of a group when a member says what it reads and what it has, in whichever protocol it says so.
 */
import { assert } from '../../assert.ts';
import type { RequestContext, ShardState } from '../shardState.ts';
import type { GroupChange } from './groupChange.ts';
import type { ConsumerMember, MemberMetadata } from './member.ts';
import { isSame } from './partitions.ts';
import { checkPattern, refreshPatterns } from './patterns.ts';
import { reconcile } from './reconcile.ts';
import { areTargetsDue, areTargetsWhole, makeTargets } from './targets.ts';

/** What a member says. */
interface Said {
  readonly metadata: MemberMetadata;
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
export function takeStep(
  shard: ShardState,
  change: GroupChange,
  before: ConsumerMember,
  said: Said,
): ConsumerMember {
  if (subscribe(shard, change, before, said)) {
    change.write({ type: 'group', epoch: change.group.epoch + 1 });
  }
  if (areTargetsDue(shard, change.group)) makeTargets(shard, change);
  const { group } = change;
  const { memberId } = before;
  const member = group.members.get(memberId);
  assert(member !== undefined, `member ${memberId} is in its group`);
  const target = {
    epoch: group.targetEpoch,
    partitions: group.target(memberId),
    isFree: (partition: string) => !group.isHeldByOthers(member, partition),
  };
  const next = reconcile(member, target, said.owned);
  if (next !== member) change.write({ type: 'assignment', memberId, assignment: next });
  return next;
}

/** @returns whether the group needs another assignment */
function subscribe(
  shard: ShardState,
  change: GroupChange,
  before: ConsumerMember,
  { metadata, context }: Said,
): boolean {
  const { memberId } = before;
  const topicsBefore = change.group.topicsOf(before);
  const { subscribedTopicRegex: pattern } = metadata;
  if (pattern && pattern !== before.metadata.subscribedTopicRegex) checkPattern(pattern);
  const isNew = !change.group.members.has(memberId);
  if (isNew || JSON.stringify(metadata) !== JSON.stringify(before.metadata)) {
    change.write({ type: 'member', memberId, metadata });
  }
  const hasOtherTopics = refreshPatterns(shard, change, (topic) =>
    context.rights.may('describe', 'topic', topic),
  );
  const { group } = change;
  return (
    group.epoch === 0 ||
    hasOtherTopics ||
    !isSame(topicsBefore, group.topicsOf({ ...before, metadata })) ||
    (group.epoch === group.targetEpoch && !areTargetsWhole(group, shard.topics))
  );
}
