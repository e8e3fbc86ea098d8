/**
 * Members whom the coordinator assigns must be heard of in time, and must give up in time what they were told
 * to. Who is late is taken out of the group.
 */
import { isWritten } from './coordinatorLog.ts';
import type { RebalanceReason } from './groupEvents.ts';
import type { ShardState } from './shardState.ts';
import { nameOf } from './stepEvents.ts';

interface ExpectedMember {
  readonly memberId: string;
  readonly epoch: number;
  readonly metadata: { readonly clientId: string };
}

interface ExpectedGroup {
  readonly members: ReadonlyMap<string, ExpectedMember>;
}

interface ExplainedChange {
  reason: RebalanceReason | undefined;
}

/** How a kind of group is found, and lets a member go. */
interface GroupKind<Group extends ExpectedGroup, Change extends ExplainedChange> {
  groupsOf(shard: ShardState): ReadonlyMap<string, Group>;
  /** The group in a new epoch: the others share what the member had with their next heartbeats. */
  withoutMember(group: Group, memberId: string): Change;
  carryOut(shard: ShardState, change: Change, done: (error: number) => void): void;
}

/** Until the log is asked again when it did not take the end of a member. */
const retryMs = 500;

export class MemberTimers<Group extends ExpectedGroup, Change extends ExplainedChange> {
  readonly #kind: GroupKind<Group, Change>;

  constructor(kind: GroupKind<Group, Change>) {
    this.#kind = kind;
  }

  /** Expects the next heartbeat. */
  expectWithin(shard: ShardState, groupId: string, memberId: string, timeoutMs: number): void {
    shard.timers.schedule(groupId, sessionTimer(memberId), timeoutMs, () =>
      this.fence(shard, groupId, memberId, 'sessionTimeout'),
    );
  }

  /** Expects a member that was told to give something up to have moved on from its epoch by then. */
  expectRevocation(
    shard: ShardState,
    groupId: string,
    { memberId, epoch }: ExpectedMember,
    timeoutMs: number,
  ): void {
    shard.timers.schedule(groupId, revocationTimer(memberId), timeoutMs, () => {
      const isWhereItWas = this.#kind.groupsOf(shard).get(groupId)?.members.get(memberId)?.epoch === epoch;
      if (isWhereItWas) this.fence(shard, groupId, memberId, 'revocationTimeout');
    });
  }

  fence(
    shard: ShardState,
    groupId: string,
    memberId: string,
    why: 'sessionTimeout' | 'revocationTimeout',
  ): void {
    const { groupsOf, withoutMember, carryOut } = this.#kind;
    const group = groupsOf(shard).get(groupId);
    const member = group?.members.get(memberId);
    if (group === undefined || member === undefined) return;
    forgetTimers(shard, groupId, memberId);
    const change = withoutMember(group, memberId);
    change.reason = { type: why, memberId: nameOf(member) };
    carryOut(shard, change, (error) => {
      if (!isWritten(error) && groupsOf(shard).has(groupId))
        this.expectWithin(shard, groupId, memberId, retryMs);
    });
  }

  /**
   * To be called when a member has said that it goes: it is expected no more, unless the log did not take its
   * end.
   */
  left(shard: ShardState, groupId: string, memberId: string): void {
    const isStillThere = this.#kind.groupsOf(shard).get(groupId)?.members.has(memberId);
    if (isStillThere !== true) forgetTimers(shard, groupId, memberId);
  }
}

function sessionTimer(memberId: string): string {
  return `session ${memberId}`;
}

export function revocationTimer(memberId: string): string {
  return `revocation ${memberId}`;
}

export function forgetTimers({ timers }: ShardState, groupId: string, memberId: string): void {
  timers.cancel(groupId, sessionTimer(memberId));
  timers.cancel(groupId, revocationTimer(memberId));
}
