/**
 * Runs the rebalance of a classic group. The initial rebalance delay and the rebalance timeout determine how
 * long the join phase can last. After the join phase, another timer removes the members that do not send
 * SyncGroup.
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { assert } from '../assert.ts';
import type { ClassicGroup } from './classicGroup.ts';
import { type ClassicMember, noAssignment } from './classicMember.ts';
import { syncGroupError } from './errorResponses.ts';
import type { RebalanceReason } from './groupEvents.ts';
import { buildJoinResponse } from './joinResponse.ts';
import { groupMetadataRecord } from './records.ts';
import { removeMember, rescheduleHeartbeat } from './session.ts';
import { isCurrentGroup, type ShardState } from './shardState.ts';

const joinTimerName = 'join';
const syncTimerName = 'sync';

/**
 * Starts a rebalance. If the group is already in the join phase, completes that phase instead, provided that
 * all members have joined.
 */
export function rebalanceOrCompleteJoin(
  shard: ShardState,
  group: ClassicGroup,
  reason: RebalanceReason,
): void {
  if (group.canRebalance) prepareRebalance(shard, group, reason);
  else completeJoinPhaseWhenReady(shard, group);
}

/** Starts the join phase. Heartbeat responses now instruct the members to rejoin. */
export function prepareRebalance(shard: ShardState, group: ClassicGroup, reason: RebalanceReason): void {
  if (group.state === 'CompletingRebalance') resetAssignments(shard, group, errorCodes.REBALANCE_IN_PROGRESS);
  shard.timers.cancel(group.groupId, syncTimerName);
  const { now } = shard.timers;
  shard.onEvent({ type: 'rebalance', at: now, groupId: group.groupId, generation: group.generation, reason });
  const wasEmpty = group.state === 'Empty';
  group.transitionTo('PreparingRebalance', now);
  if (wasEmpty) {
    const { initialRebalanceDelayMs } = shard.configs;
    const remainingMs = Math.max(group.rebalanceTimeoutMs - initialRebalanceDelayMs, 0);
    scheduleInitialDelay(shard, group, initialRebalanceDelayMs, remainingMs);
  } else if (group.hasAllMembersJoined) {
    completeJoinPhase(shard, group);
  } else {
    scheduleJoinTimeout(shard, group);
  }
}

/** Completes the join phase if all members have joined and the group is not in its initial delay. */
export function completeJoinPhaseWhenReady(shard: ShardState, group: ClassicGroup): void {
  if (group.state !== 'PreparingRebalance' || group.isInitialRebalance) return;
  if (group.hasAllMembersJoined) completeJoinPhase(shard, group);
}

/**
 * Completes the join phase. Dynamic members that did not rejoin are removed, and static members stay. If only
 * static members remain and none has rejoined, the group waits until they rejoin or their sessions expire.
 */
export function completeJoinPhase(shard: ShardState, group: ClassicGroup): void {
  shard.timers.cancel(group.groupId, joinTimerName);
  const removedMemberIds = removeAbsentMembers(shard, group);
  if (!group.electJoinedLeader() && group.members.size > 0) {
    scheduleJoinTimeout(shard, group);
    return;
  }
  group.startNextGeneration(shard.timers.now);
  shard.onEvent({
    type: 'generation',
    at: shard.timers.now,
    groupId: group.groupId,
    generation: group.generation,
    protocolName: group.protocolName,
    leaderId: group.leaderId,
    memberIds: [...group.members.keys()],
    removedMemberIds,
  });
  if (group.state === 'Empty') {
    // If the write fails, the next coordinator loads the previous generation and removes its members when
    // their sessions expire.
    shard.log.append([groupMetadataRecord(group, new Map())], () => {});
    return;
  }
  completeJoins(shard, group);
  shard.timers.scheduleTimeout(group.groupId, syncTimerName, group.rebalanceTimeoutMs, {
    deadline: 'rebalance',
    listLateMembers: () => [...group.pendingSync],
    expire: () => expireSync(shard, group),
  });
}

/** Clears the assignments of the current generation and fails the pending SyncGroup requests. */
export function resetAssignments(shard: ShardState, group: ClassicGroup, error: number): void {
  assert(group.state === 'CompletingRebalance', 'assignments are reset only in CompletingRebalance');
  for (const member of group.members.values()) {
    member.assignment = noAssignment;
    if (member.completeSync(syncGroupError(error))) rescheduleHeartbeat(shard, group, member);
  }
}

/** Records that a member has sent SyncGroup. Cancels the sync timeout when all members have sent it. */
export function markSynced(shard: ShardState, group: ClassicGroup, member: ClassicMember): void {
  group.pendingSync.delete(member.id);
  if (group.pendingSync.size === 0) shard.timers.cancel(group.groupId, syncTimerName);
}

/**
 * Waits for the initial rebalance delay. The delay is extended as long as new members keep joining. The total
 * wait is limited to the rebalance timeout.
 */
function scheduleInitialDelay(
  shard: ShardState,
  group: ClassicGroup,
  delayMs: number,
  remainingMs: number,
): void {
  shard.timers.schedule(group.groupId, joinTimerName, delayMs, () => {
    if (!isCurrentGroup(shard, group)) return;
    if (!group.newMemberAdded || remainingMs === 0) {
      completeJoinPhase(shard, group);
      return;
    }
    group.newMemberAdded = false;
    const nextDelayMs = Math.min(shard.configs.initialRebalanceDelayMs, remainingMs);
    scheduleInitialDelay(shard, group, nextDelayMs, Math.max(remainingMs - delayMs, 0));
  });
}

function scheduleJoinTimeout(shard: ShardState, group: ClassicGroup): void {
  // Wait at least 1 ms, because a client can request a rebalance timeout of 0. A timer with no delay would
  // always be due and would keep the other timers from running.
  shard.timers.scheduleTimeout(group.groupId, joinTimerName, Math.max(group.rebalanceTimeoutMs, 1), {
    deadline: 'rebalance',
    listLateMembers: () =>
      [...group.members.values()].filter((member) => !member.isAwaitingJoin).map(({ id }) => id),
    expire: () => {
      if (isCurrentGroup(shard, group)) completeJoinPhase(shard, group);
    },
  });
}

function removeAbsentMembers(shard: ShardState, group: ClassicGroup): string[] {
  const absentMembers = [...group.members.values()].filter(
    (member) => !member.isAwaitingJoin && member.identity.groupInstanceId === null,
  );
  for (const member of absentMembers) removeMember(shard, group, member);
  return absentMembers.map(({ id }) => id);
}

function completeJoins(shard: ShardState, group: ClassicGroup): void {
  for (const member of [...group.members.values()]) {
    member.isNew = false;
    group.pendingSync.add(member.id);
    rescheduleHeartbeat(shard, group, member);
    member.completeJoin(buildJoinResponse(group, member));
  }
}

/** Removes the members that joined but did not send SyncGroup, and starts a new rebalance. */
function expireSync(shard: ShardState, group: ClassicGroup): void {
  if (!isCurrentGroup(shard, group) || group.pendingSync.size === 0) return;
  if (group.state !== 'CompletingRebalance' && group.state !== 'Stable') return;
  const memberIds = [...group.pendingSync];
  for (const memberId of memberIds) {
    const member = group.members.get(memberId);
    if (member !== undefined) removeMember(shard, group, member);
  }
  prepareRebalance(shard, group, { type: 'syncTimeout', memberIds });
}
