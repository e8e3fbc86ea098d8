/**
 * Finds the share group and the member of a heartbeat, and updates the member's subscription and assignment.
 */
import { errorCodes } from '../../../../formats/protocol/errors.ts';
import { ApiError } from '../../controller/apiError.ts';
import { findGroup } from '../anyGroup.ts';
import type { AssignableTopic } from '../consumer/assignor.ts';
import { haveSameKeys, partitionSet } from '../consumer/partitions.ts';
import { checkMemberEpoch, unknownMemberError } from '../memberChecks.ts';
import type { ShardState, TopicDirectory } from '../shardState.ts';
import type { ShareMemberMetadata } from './records.ts';
import { newShareMember, ShareGroup, type ShareMember } from './shareGroup.ts';
import type { ShareGroupChange } from './shareGroupChange.ts';
import { simpleAssignor } from './simpleAssignor.ts';

/** @throws GROUP_ID_NOT_FOUND if the group does not exist or is not a share group */
export function findShareGroup(shard: ShardState, groupId: string, createIfMissing: boolean): ShareGroup {
  const existing = findGroup(shard, groupId);
  if (existing?.kind === 'share') return existing;
  if (createIfMissing && existing === undefined) return new ShareGroup(groupId);
  const message =
    existing === undefined ? `Share group ${groupId} not found.` : `Group ${groupId} is not a share group.`;
  throw new ApiError(errorCodes.GROUP_ID_NOT_FOUND, message);
}

/**
 * Returns the member as it was before the heartbeat, or a new member if it is joining.
 * @throws UNKNOWN_MEMBER_ID or FENCED_MEMBER_EPOCH
 */
export function findShareMember(
  { groupId, members }: ShareGroup,
  { memberId, memberEpoch }: { readonly memberId: string; readonly memberEpoch: number },
): ShareMember {
  const existing = members.get(memberId);
  const requester = { memberId, memberEpoch, instanceId: null };
  if (existing === undefined) {
    if (memberEpoch === 0) return newShareMember(memberId);
    throw unknownMemberError(groupId, requester);
  }
  // The ownership check always passes, because members of a share group never have to revoke partitions.
  if (memberEpoch > 0) checkMemberEpoch('share', existing, requester, () => true);
  return existing;
}

/**
 * Stores the member's metadata and gives the member its target assignment.
 * @returns the updated member
 */
export function updateShareMember(
  shard: ShardState,
  change: ShareGroupChange,
  oldMember: ShareMember,
  metadata: ShareMemberMetadata,
): ShareMember {
  const { memberId } = oldMember;
  const isNew = !change.group.members.has(memberId);
  if (isNew || JSON.stringify(metadata) !== JSON.stringify(oldMember.metadata)) {
    change.write({ type: 'member', memberId, metadata });
  }
  const hasSubscriptionChanged =
    String(metadata.subscribedTopicNames) !== String(oldMember.metadata.subscribedTopicNames);
  const { epoch, targetEpoch } = change.group;
  if (
    isNew ||
    hasSubscriptionChanged ||
    (epoch === targetEpoch && !targetMatchesTopics(change.group, shard.topics))
  ) {
    change.write({ type: 'group', epoch: epoch + 1 });
  }
  if (change.group.epoch > change.group.targetEpoch) updateTargetAssignment(shard, change);
  const { group } = change;
  const partitions = group.target(memberId);
  const member = group.members.get(memberId) ?? oldMember;
  if (member.epoch === group.targetEpoch && haveSameKeys(member.partitions, partitions)) return member;
  const assignment = { epoch: group.targetEpoch, previousEpoch: member.epoch, partitions };
  change.write({ type: 'assignment', memberId, assignment });
  return { ...member, ...assignment };
}

/** Returns true if the target assignment covers exactly the assignable partitions. */
function targetMatchesTopics(group: ShareGroup, topics: TopicDirectory): boolean {
  const subscribed = toAssignableTopics(group, group.topics, topics).map(({ id, partitions }) => ({
    topicId: id,
    partitions: Array.from({ length: partitions }, (_, index) => index),
  }));
  return haveSameKeys(
    partitionSet(subscribed),
    new Set([...group.targets.values()].flatMap((target) => [...target])),
  );
}

function updateTargetAssignment({ topics, timers }: ShardState, change: ShareGroupChange): void {
  const { group } = change;
  const subscribers = Array.from(group.members.values(), ({ memberId, metadata }) => ({
    memberId,
    topics: toAssignableTopics(group, metadata.subscribedTopicNames, topics),
    previousTarget: group.target(memberId),
  }));
  for (const [memberId, partitions] of simpleAssignor(subscribers)) {
    const previous = group.targets.get(memberId);
    if (previous === undefined || !haveSameKeys(previous, partitions))
      change.write({ type: 'target', memberId, partitions });
  }
  change.write({ type: 'targets', epoch: group.epoch, at: timers.now });
}

/**
 * Returns the topics that can be assigned. Their partition counts include only the partitions whose share
 * state is initialized.
 */
function toAssignableTopics(
  { states }: ShareGroup,
  names: Iterable<string>,
  topics: TopicDirectory,
): readonly AssignableTopic[] {
  return [...new Set(names)].flatMap((name) => {
    const id = topics.topicId(name) ?? '';
    const initialized = new Set(states.initialized.get(id)?.partitions);
    let partitions = 0;
    while (initialized.has(partitions)) partitions += 1;
    return partitions === 0 ? [] : { id, partitions };
  });
}
