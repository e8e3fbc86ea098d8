/** Finds or creates the consumer group and the member that a request refers to. */
import { errorCodes } from '../../../../formats/protocol/errors.ts';
import { ApiError } from '../../controller/apiError.ts';
import { findGroup, groupNotFound, groupTombstones } from '../anyGroup.ts';
import {
  checkInstanceId,
  checkMemberEpoch,
  type MemberRequester,
  staticLeaveEpoch,
  unknownMemberError,
  unreleasedInstanceError,
} from '../memberChecks.ts';
import type { ShardState } from '../shardState.ts';
import { ConsumerGroup } from './consumerGroup.ts';
import { ConsumerGroupChange } from './consumerGroupChange.ts';
import type { ConsumerHeartbeatRequest } from './heartbeat.ts';
import { type ConsumerMember, isClassicMember, newConsumerMember } from './member.ts';
import { partitionSet } from './partitions.ts';
import { upgradeClassicGroup } from './upgrade.ts';

/**
 * The request fields that identify a member, whether it uses the classic protocol or the consumer protocol.
 */
interface ConsumerRequester extends MemberRequester, Pick<ConsumerHeartbeatRequest, 'topicPartitions'> {
  readonly isClassic?: boolean;
}

/**
 * Starts a change to the group. A joining member creates the group, or upgrades a classic group with the same
 * ID.
 * @throws GROUP_ID_NOT_FOUND or GROUP_MAX_SIZE_REACHED
 */
export function getOrCreateConsumerGroup(
  shard: ShardState,
  { groupId, memberId, memberEpoch }: ConsumerHeartbeatRequest,
): ConsumerGroupChange {
  const isJoining = memberEpoch === 0;
  const existing = shard.consumerGroups.get(groupId);
  if (existing !== undefined) {
    const { consumerMaxSize } = shard.configs;
    if (existing.members.size >= consumerMaxSize && !existing.members.has(memberId)) {
      const message = `The consumer group has reached its maximum capacity of ${consumerMaxSize} members.`;
      throw new ApiError(errorCodes.GROUP_MAX_SIZE_REACHED, message);
    }
    return new ConsumerGroupChange(existing);
  }
  const otherGroup = findGroup(shard, groupId);
  if (isJoining && otherGroup === undefined) return new ConsumerGroupChange(new ConsumerGroup(groupId));
  if (isJoining && otherGroup?.kind === 'classic') {
    return otherGroup.state === 'Empty'
      ? new ConsumerGroupChange(new ConsumerGroup(groupId), groupTombstones(otherGroup))
      : upgradeClassicGroup(shard, otherGroup);
  }
  throw groupNotFound(shard, groupId, 'Consumer');
}

/**
 * Returns the member as it was before the request, or a new member if it is joining.
 * @throws UNKNOWN_MEMBER_ID, FENCED_MEMBER_EPOCH, UNRELEASED_INSTANCE_ID or FENCED_INSTANCE_ID
 */
export function getOrCreateConsumerMember(
  change: ConsumerGroupChange,
  request: ConsumerRequester,
): ConsumerMember {
  const { memberId, memberEpoch, instanceId } = request;
  const isJoining = memberEpoch === 0;
  const existing =
    instanceId === null ? change.group.members.get(memberId) : change.group.staticMember(instanceId);
  if (existing === undefined) {
    if (isJoining) return newConsumerMember(memberId);
    throw unknownMemberError(change.group.groupId, request);
  }
  if (instanceId !== null && isJoining && existing.memberId !== memberId) {
    return replaceStaticMember(change, existing, request);
  }
  checkInstanceId(existing, request);
  checkMemberEpoch('consumer', existing, request, () => ownsOnlyAssignedPartitions(existing, request));
  return existing;
}

function ownsOnlyAssignedPartitions(
  { assigned }: ConsumerMember,
  { topicPartitions }: ConsumerRequester,
): boolean {
  return topicPartitions !== null && [...partitionSet(topicPartitions)].every((key) => assigned.has(key));
}

/**
 * Replaces a static member with a new process that has the same instance ID. The previous process must have
 * left.
 */
function replaceStaticMember(
  change: ConsumerGroupChange,
  existing: ConsumerMember,
  request: ConsumerRequester,
): ConsumerMember {
  const { memberId, isClassic: joinsAsClassic = false } = request;
  // The old member must have left temporarily before it can be replaced. The classic protocol has no
  // temporary leave, so this is checked only if the old and the new member both use the consumer protocol.
  if (existing.epoch !== staticLeaveEpoch && !isClassicMember(existing) && !joinsAsClassic) {
    throw unreleasedInstanceError(existing, request);
  }
  const target = change.group.target(existing.memberId);
  writeMemberTombstones(change, existing.memberId);
  const member: ConsumerMember = { ...existing, memberId, epoch: 0, previousEpoch: 0 };
  change.write({ type: 'member', memberId, metadata: member.metadata });
  change.write({ type: 'target', memberId, partitions: target });
  change.write({ type: 'assignment', memberId, assignment: member });
  return member;
}

export function writeMemberTombstones(change: ConsumerGroupChange, memberId: string): void {
  change.write({ type: 'assignment', memberId, assignment: null });
  change.write({ type: 'target', memberId, partitions: null });
  change.write({ type: 'member', memberId, metadata: null });
}
