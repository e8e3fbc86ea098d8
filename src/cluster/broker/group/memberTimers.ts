/**
 * The session and revocation timeouts of members of consumer, share and streams groups. A member that times
 * out is removed from its group.
 */

import { memberDisplayName } from './changeEvents.ts';
import { isWritten } from './coordinatorLog.ts';
import type { MemberLoss, RebalanceReason } from './groupEvents.ts';
import type { ShardState } from './shardState.ts';

interface TimedMember {
  readonly memberId: string;
  readonly epoch: number;
  readonly metadata: { readonly clientId: string };
}

interface TimedGroup {
  readonly members: ReadonlyMap<string, TimedMember>;
}

interface ChangeWithReason {
  reason: RebalanceReason | undefined;
}

/** The operations that differ between group types. */
interface GroupOperations<Group extends TimedGroup, Change extends ChangeWithReason> {
  getGroups(shard: ShardState): ReadonlyMap<string, Group>;
  /**
   * Returns a change that removes the member and bumps the group epoch. Later heartbeats reassign its
   * partitions or tasks.
   */
  removeMember(group: Group, memberId: string): Change;
  commit(shard: ShardState, change: Change, done: (error: number) => void): void;
}

/** The delay before retrying a member removal that could not be written. */
const retryDelayMs = 500;

export class MemberTimers<Group extends TimedGroup, Change extends ChangeWithReason> {
  readonly #operations: GroupOperations<Group, Change>;

  constructor(operations: GroupOperations<Group, Change>) {
    this.#operations = operations;
  }

  /** Fences the member unless it sends a heartbeat within `timeoutMs`. */
  scheduleSessionTimeout(shard: ShardState, groupId: string, memberId: string, timeoutMs: number): void {
    shard.timers.scheduleTimeout(groupId, sessionTimerName(memberId), timeoutMs, {
      deadline: 'session',
      listLateMembers: () => [memberId],
      expire: () => this.fence(shard, groupId, memberId, 'sessionTimeout'),
    });
  }

  /**
   * Fences the member unless it completes its revocation within `timeoutMs`. A changed member epoch shows
   * that the revocation is complete.
   */
  scheduleRevocationTimeout(
    shard: ShardState,
    groupId: string,
    { memberId, epoch }: TimedMember,
    timeoutMs: number,
  ): void {
    const isEpochUnchanged = (): boolean =>
      this.#operations.getGroups(shard).get(groupId)?.members.get(memberId)?.epoch === epoch;
    shard.timers.scheduleTimeout(groupId, revocationTimerName(memberId), timeoutMs, {
      deadline: 'rebalance',
      listLateMembers: () => (isEpochUnchanged() ? [memberId] : []),
      expire: () => {
        if (isEpochUnchanged()) this.fence(shard, groupId, memberId, 'revocationTimeout');
      },
    });
  }

  fence(
    shard: ShardState,
    groupId: string,
    memberId: string,
    cause: MemberLoss['type'] | 'revocationTimeout',
  ): void {
    const { getGroups, removeMember, commit } = this.#operations;
    const group = getGroups(shard).get(groupId);
    const member = group?.members.get(memberId);
    if (group === undefined || member === undefined) return;
    cancelMemberTimers(shard, groupId, memberId);
    const change = removeMember(group, memberId);
    change.reason = { type: cause, memberId: memberDisplayName(member) };
    commit(shard, change, (error) => {
      if (!isWritten(error) && getGroups(shard).has(groupId))
        this.scheduleSessionTimeout(shard, groupId, memberId, retryDelayMs);
    });
  }

  /**
   * Cancels the timers of a member that left. If the removal could not be written to the log, the member is
   * still in the group, and its timers keep running.
   */
  onMemberLeft(shard: ShardState, groupId: string, memberId: string): void {
    const isMember = this.#operations.getGroups(shard).get(groupId)?.members.has(memberId);
    if (isMember !== true) cancelMemberTimers(shard, groupId, memberId);
  }
}

function sessionTimerName(memberId: string): string {
  return `session ${memberId}`;
}

export function remainingSessionMs({ timers }: ShardState, groupId: string, memberId: string): number {
  return timers.remainingMs(groupId, sessionTimerName(memberId));
}

export function revocationTimerName(memberId: string): string {
  return `revocation ${memberId}`;
}

export function cancelMemberTimers({ timers }: ShardState, groupId: string, memberId: string): void {
  timers.cancel(groupId, sessionTimerName(memberId));
  timers.cancel(groupId, revocationTimerName(memberId));
}
