/**
 * Members whom the coordinator assigns must be heard of in time, and must give up in time what they were told
 * to. Who is late is taken out of the group.
 */
import { isWritten } from './coordinatorLog.ts';
import type { RebalanceReason } from './groupEvents.ts';
import type { ShardState } from './shardState.ts';
import { nameOf } from './stepEvents.ts';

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

/** How a kind of group is found, and lets a member go. */
interface GroupOperations<Group extends TimedGroup, Change extends ChangeWithReason> {
  getGroups(shard: ShardState): ReadonlyMap<string, Group>;
  /** The group in a new epoch: the others share what the member had with their next heartbeats. */
  removeMember(group: Group, memberId: string): Change;
  commit(shard: ShardState, change: Change, done: (error: number) => void): void;
}

/** Until the log is asked again when it did not take the end of a member. */
const retryDelayMs = 500;

export class MemberTimers<Group extends TimedGroup, Change extends ChangeWithReason> {
  readonly #operations: GroupOperations<Group, Change>;

  constructor(operations: GroupOperations<Group, Change>) {
    this.#operations = operations;
  }

  /** Expects the next heartbeat. */
  scheduleSessionTimeout(shard: ShardState, groupId: string, memberId: string, timeoutMs: number): void {
    shard.timers.schedule(groupId, sessionTimer(memberId), timeoutMs, () =>
      this.fence(shard, groupId, memberId, 'sessionTimeout'),
    );
  }

  /** Expects a member that was told to give something up to have moved on from its epoch by then. */
  scheduleRevocationTimeout(
    shard: ShardState,
    groupId: string,
    { memberId, epoch }: TimedMember,
    timeoutMs: number,
  ): void {
    shard.timers.schedule(groupId, revocationTimer(memberId), timeoutMs, () => {
      const isEpochUnchanged =
        this.#operations.getGroups(shard).get(groupId)?.members.get(memberId)?.epoch === epoch;
      if (isEpochUnchanged) this.fence(shard, groupId, memberId, 'revocationTimeout');
    });
  }

  fence(
    shard: ShardState,
    groupId: string,
    memberId: string,
    cause: 'sessionTimeout' | 'revocationTimeout',
  ): void {
    const { getGroups, removeMember, commit } = this.#operations;
    const group = getGroups(shard).get(groupId);
    const member = group?.members.get(memberId);
    if (group === undefined || member === undefined) return;
    cancelMemberTimers(shard, groupId, memberId);
    const change = removeMember(group, memberId);
    change.reason = { type: cause, memberId: nameOf(member) };
    commit(shard, change, (error) => {
      if (!isWritten(error) && getGroups(shard).has(groupId))
        this.scheduleSessionTimeout(shard, groupId, memberId, retryDelayMs);
    });
  }

  /**
   * To be called when a member has said that it goes: it is expected no more, unless the log did not take its
   * end.
   */
  onMemberLeft(shard: ShardState, groupId: string, memberId: string): void {
    const isMember = this.#operations.getGroups(shard).get(groupId)?.members.has(memberId);
    if (isMember !== true) cancelMemberTimers(shard, groupId, memberId);
  }
}

function sessionTimer(memberId: string): string {
  return `session ${memberId}`;
}

export function revocationTimer(memberId: string): string {
  return `revocation ${memberId}`;
}

export function cancelMemberTimers({ timers }: ShardState, groupId: string, memberId: string): void {
  timers.cancel(groupId, sessionTimer(memberId));
  timers.cancel(groupId, revocationTimer(memberId));
}
