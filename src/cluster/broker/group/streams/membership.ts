/** Finds or creates the streams group and the member that a heartbeat refers to. */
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
import type { StreamsHeartbeatRequest } from './heartbeat.ts';
import { newStreamsMember, type StreamsMember } from './member.ts';
import { StreamsGroup } from './streamsGroup.ts';
import { StreamsGroupChange, writeMemberTombstones } from './streamsGroupChange.ts';
import type { Tasks } from './tasks.ts';

/**
 * Starts a change to the group. A joining member creates the group if necessary.
 * @throws GROUP_ID_NOT_FOUND or GROUP_MAX_SIZE_REACHED
 */
export function getOrCreateStreamsGroup(
  shard: ShardState,
  request: StreamsHeartbeatRequest,
): StreamsGroupChange {
  const { groupId, memberEpoch } = request;
  const existing = findGroup(shard, groupId);
  if (existing?.kind === 'streams') {
    if (memberEpoch === 0) checkSize(existing, request, shard.configs.streamsMaxSize);
    return new StreamsGroupChange(existing);
  }
  if (memberEpoch === 0 && existing === undefined) return new StreamsGroupChange(new StreamsGroup(groupId));
  if (memberEpoch === 0 && existing?.kind === 'classic' && existing.state === 'Empty') {
    return new StreamsGroupChange(new StreamsGroup(groupId), groupTombstones(existing));
  }
  throw groupNotFound(shard, groupId, 'Streams');
}

/**
 * Returns the member as it was before the heartbeat, or a new member if it is joining.
 * @param owned the tasks that the member reports, or null if the request omits them
 * @throws UNKNOWN_MEMBER_ID, FENCED_MEMBER_EPOCH, UNRELEASED_INSTANCE_ID or FENCED_INSTANCE_ID
 */
export function getOrCreateStreamsMember(
  change: StreamsGroupChange,
  requester: MemberRequester,
  owned: Tasks | null,
): StreamsMember {
  const { memberId, memberEpoch, instanceId } = requester;
  const { group } = change;
  const isJoining = memberEpoch === 0;
  const existing = instanceId === null ? group.members.get(memberId) : group.staticMember(instanceId);
  if (existing === undefined) {
    if (isJoining) return newStreamsMember(memberId);
    throw unknownMemberError(group.groupId, requester);
  }
  if (isJoining && existing.memberId !== memberId) return replaceStaticMember(change, existing, requester);
  checkInstanceId(existing, requester);
  checkMemberEpoch('streams', existing, requester, () => ownsOnlyAssignedTasks(existing, owned));
  return existing;
}

function checkSize(
  group: StreamsGroup,
  { memberId, instanceId }: StreamsHeartbeatRequest,
  maxSize: number,
): void {
  const isReturningStaticMember = instanceId !== null && group.staticMember(instanceId) !== undefined;
  if (group.members.size < maxSize || group.members.has(memberId) || isReturningStaticMember) return;
  const message = `The streams group has reached its maximum capacity of ${maxSize} members.`;
  throw new ApiError(errorCodes.GROUP_MAX_SIZE_REACHED, message);
}

function ownsOnlyAssignedTasks({ assigned }: StreamsMember, owned: Tasks | null): boolean {
  if (owned === null) return false;
  const { active, standby } = owned;
  return (
    [...active].every((task) => assigned.active.has(task)) &&
    [...standby].every((task) => assigned.standby.has(task))
  );
}

/**
 * Replaces a static member with a new process that has the same instance ID. The previous process must have
 * left.
 */
function replaceStaticMember(
  change: StreamsGroupChange,
  existing: StreamsMember,
  requester: MemberRequester,
): StreamsMember {
  if (existing.epoch !== staticLeaveEpoch) throw unreleasedInstanceError(existing, requester);
  const { memberId } = requester;
  const tasks = change.group.target(existing.memberId);
  writeMemberTombstones(change, existing.memberId);
  const member: StreamsMember = { ...existing, memberId, epoch: 0, previousEpoch: 0 };
  change.write({ type: 'member', memberId, metadata: member.metadata });
  change.write({ type: 'target', memberId, tasks });
  change.write({ type: 'assignment', memberId, assignment: member });
  return member;
}
