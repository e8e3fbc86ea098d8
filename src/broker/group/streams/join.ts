/**
 * Whose heartbeat it is: the group, which a joining member may open, and the member, which may be new or
 * back.
 */
import { errorCodes } from '../../../protocol/errors.ts';
import { Refusal } from '../../controller/refusal.ts';
import { findGroup, groupTombstones } from '../anyGroup.ts';
import {
  checkInstanceId,
  checkMemberEpoch,
  type MemberRequester,
  staticLeaveEpoch,
  unknownMemberError,
  unreleasedInstanceError,
} from '../memberChecks.ts';
import type { ShardState } from '../shardState.ts';
import { StreamsGroup } from './group.ts';
import { forgetMember, GroupChange } from './groupChange.ts';
import type { StreamsHeartbeat } from './heartbeat.ts';
import { newMember, type StreamsMember } from './member.ts';
import type { Tasks } from './tasks.ts';

/** @throws Refusal with GROUP_ID_NOT_FOUND or GROUP_MAX_SIZE_REACHED */
export function openGroup(shard: ShardState, request: StreamsHeartbeat): GroupChange {
  const { groupId, memberEpoch } = request;
  const known = findGroup(shard, groupId);
  if (known?.kind === 'streams') {
    if (memberEpoch === 0) checkSize(known, request, shard.configs.streamsMaxSize);
    return new GroupChange(known);
  }
  if (memberEpoch === 0 && known === undefined) return new GroupChange(new StreamsGroup(groupId));
  if (memberEpoch === 0 && known?.kind === 'classic' && known.state === 'Empty') {
    return new GroupChange(new StreamsGroup(groupId), groupTombstones(known));
  }
  throw noStreamsGroup(shard, groupId);
}

export function noStreamsGroup(shard: ShardState, groupId: string): Refusal {
  const isOther = findGroup(shard, groupId) !== undefined;
  const why = isOther ? `Group ${groupId} is not a streams group.` : `Streams group ${groupId} not found.`;
  return new Refusal(errorCodes.GROUP_ID_NOT_FOUND, why);
}

/**
 * The member as it was before the heartbeat; one that joins is made.
 * @param owned what it says it has; null when it did not say
 * @throws Refusal with UNKNOWN_MEMBER_ID, FENCED_MEMBER_EPOCH, UNRELEASED_INSTANCE_ID or FENCED_INSTANCE_ID
 */
export function memberOf(change: GroupChange, coming: MemberRequester, owned: Tasks | null): StreamsMember {
  const { memberId, memberEpoch, instanceId } = coming;
  const { group } = change;
  const joins = memberEpoch === 0;
  const known = instanceId === null ? group.members.get(memberId) : group.staticMember(instanceId);
  if (known === undefined) {
    if (joins) return newMember(memberId);
    throw unknownMemberError(group.groupId, coming);
  }
  if (joins && known.memberId !== memberId) return replaceStaticMember(change, known, coming);
  checkInstanceId(known, coming);
  checkMemberEpoch('streams', known, coming, () => hasOnlyItsOwn(known, owned));
  return known;
}

function checkSize(group: StreamsGroup, { memberId, instanceId }: StreamsHeartbeat, maxSize: number): void {
  const isBack = instanceId !== null && group.staticMember(instanceId) !== undefined;
  if (group.members.size < maxSize || group.members.has(memberId) || isBack) return;
  const why = `The streams group has reached its maximum capacity of ${maxSize} members.`;
  throw new Refusal(errorCodes.GROUP_MAX_SIZE_REACHED, why);
}

function hasOnlyItsOwn({ held }: StreamsMember, owned: Tasks | null): boolean {
  if (owned === null) return false;
  const { active, standby } = owned;
  return (
    [...active].every((task) => held.active.has(task)) && [...standby].every((task) => held.standby.has(task))
  );
}

/**
 * A process that comes back under its instance id has the place of the one before, once that has said that it
 * goes.
 */
function replaceStaticMember(
  change: GroupChange,
  known: StreamsMember,
  coming: MemberRequester,
): StreamsMember {
  if (known.epoch !== staticLeaveEpoch) throw unreleasedInstanceError(known, coming);
  const { memberId } = coming;
  const tasks = change.group.target(known.memberId);
  forgetMember(change, known.memberId);
  const member: StreamsMember = { ...known, memberId, epoch: 0, previousEpoch: 0 };
  change.write({ type: 'member', memberId, metadata: member.metadata });
  change.write({ type: 'target', memberId, tasks });
  change.write({ type: 'assignment', memberId, assignment: member });
  return member;
}
