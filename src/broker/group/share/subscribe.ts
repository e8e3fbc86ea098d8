/**
 * What becomes of a share group when a member says what it reads: whose heartbeat it is, and what the members
 * shall have.
 */
import { errorCodes } from '../../../protocol/errors.ts';
import { Refusal } from '../../controller/refusal.ts';
import { findGroup } from '../anyGroup.ts';
import type { AssignableTopic } from '../consumer/assignor.ts';
import { haveSameKeys, partitionSet } from '../consumer/partitions.ts';
import { checkMemberEpoch, unknownMemberError } from '../memberChecks.ts';
import type { ShardState, TopicDirectory } from '../shardState.ts';
import type { ShareMemberMetadata } from './records.ts';
import { newShareMember, ShareGroup, type ShareMember } from './shareGroup.ts';
import type { ShareGroupChange } from './shareGroupChange.ts';
import { assignSimply } from './simpleAssignor.ts';

/**
 * @param opens whether a group that is not there is made
 * @throws Refusal with GROUP_ID_NOT_FOUND: no group, or one of another kind
 */
export function findShareGroup(shard: ShardState, groupId: string, opens: boolean): ShareGroup {
  const known = findGroup(shard, groupId);
  if (known?.kind === 'share') return known;
  if (opens && known === undefined) return new ShareGroup(groupId);
  const why =
    known === undefined ? `Share group ${groupId} not found.` : `Group ${groupId} is not a share group.`;
  throw new Refusal(errorCodes.GROUP_ID_NOT_FOUND, why);
}

/**
 * The member as it was before the heartbeat; one that joins is made.
 * @throws Refusal with UNKNOWN_MEMBER_ID or FENCED_MEMBER_EPOCH
 */
export function findShareMember(
  { groupId, members }: ShareGroup,
  { memberId, memberEpoch }: { readonly memberId: string; readonly memberEpoch: number },
): ShareMember {
  const known = members.get(memberId);
  const coming = { memberId, memberEpoch, instanceId: null };
  if (known === undefined) {
    if (memberEpoch === 0) return newShareMember(memberId);
    throw unknownMemberError(groupId, coming);
  }
  // It shares what it has: there is nothing that it would have to give up first.
  if (memberEpoch > 0) checkMemberEpoch('share', known, coming, () => true);
  return known;
}

/**
 * Takes down what a member says of itself, and gives it what it shall have.
 * @returns the member as it is then
 */
export function takeStep(
  shard: ShardState,
  change: ShareGroupChange,
  before: ShareMember,
  metadata: ShareMemberMetadata,
): ShareMember {
  const { memberId } = before;
  const isNew = !change.group.members.has(memberId);
  if (isNew || JSON.stringify(metadata) !== JSON.stringify(before.metadata)) {
    change.write({ type: 'member', memberId, metadata });
  }
  const readsOthers = String(metadata.subscribedTopicNames) !== String(before.metadata.subscribedTopicNames);
  const { epoch, targetEpoch } = change.group;
  if (isNew || readsOthers || (epoch === targetEpoch && !areTargetsWhole(change.group, shard.topics))) {
    change.write({ type: 'group', epoch: epoch + 1 });
  }
  if (change.group.epoch > change.group.targetEpoch) makeTargets(shard, change);
  const { group } = change;
  const partitions = group.target(memberId);
  const member = group.members.get(memberId) ?? before;
  if (member.epoch === group.targetEpoch && haveSameKeys(member.partitions, partitions)) return member;
  const assignment = { epoch: group.targetEpoch, previousEpoch: member.epoch, partitions };
  change.write({ type: 'assignment', memberId, assignment });
  return { ...member, ...assignment };
}

/** Whether somebody shall have each partition that can be read, and nobody another. */
function areTargetsWhole(group: ShareGroup, topics: TopicDirectory): boolean {
  const wanted = assignable(group, group.topics, topics).map(({ id, partitions }) => ({
    topicId: id,
    partitions: Array.from({ length: partitions }, (_, index) => index),
  }));
  return haveSameKeys(
    partitionSet(wanted),
    new Set([...group.targets.values()].flatMap((target) => [...target])),
  );
}

function makeTargets({ topics, timers }: ShardState, change: ShareGroupChange): void {
  const { group } = change;
  const subscribers = Array.from(group.members.values(), ({ memberId, metadata }) => ({
    memberId,
    topics: assignable(group, metadata.subscribedTopicNames, topics),
    before: group.target(memberId),
  }));
  for (const [memberId, partitions] of assignSimply(subscribers)) {
    const before = group.targets.get(memberId);
    if (before === undefined || !haveSameKeys(before, partitions))
      change.write({ type: 'target', memberId, partitions });
  }
  change.write({ type: 'targets', epoch: group.epoch, at: timers.now });
}

/** Only where it is known how far the group is. */
function assignable(
  { states }: ShareGroup,
  names: Iterable<string>,
  topics: TopicDirectory,
): readonly AssignableTopic[] {
  return [...new Set(names)].flatMap((name) => {
    const id = topics.topicId(name) ?? '';
    const kept = new Set(states.initialized.get(id)?.partitions);
    let partitions = 0;
    while (kept.has(partitions)) partitions += 1;
    return partitions === 0 ? [] : { id, partitions };
  });
}
