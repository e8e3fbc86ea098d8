/**
 * Fast rejoin (`eddy.fast.rejoin`), which Kafka does not have. When a new member joins, the coordinator
 * removes the members whose clients have closed all their connections. A restarted application therefore does
 * not wait for the session timeout of its previous process.
 *
 * The connections are known only to this shard. After a coordinator move, a member cannot be removed until it
 * has sent another request. After a restart of the whole cluster, all members count as disconnected, with a
 * longer grace period.
 */
import { isPracticeClientId } from '../../../base/kafka/practiceClientId.ts';
import type { CloseCause } from '../closeListeners.ts';
import type { ClientHold } from '../hold/clientHold.ts';
import { allGroups } from './anyGroup.ts';
import {
  getMemberClientIds,
  hasMember,
  isAwaitingFirstJoin,
  listMemberIds,
  removeDisconnectedMember,
} from './disconnectedMember.ts';
import type { ShardState } from './shardState.ts';

/**
 * The time in which a running client can replace a connection that it has closed. For example, kafka-go opens
 * a new connection for every generation.
 */
const reconnectGraceMs = 500;
/**
 * The time in which a client that has closed an idle connection sends its next heartbeat. It is the longest
 * default heartbeat interval.
 */
const idleGraceMs = 5_000;
/**
 * The time in which a running client finds its coordinator after an outage of the whole cluster. librdkafka
 * waits up to 10 s between connection attempts (`reconnect.backoff.max.ms`). KafkaJS has a similar backoff,
 * and then fetches for 5 s before its first heartbeat. A successor with the same client ID does not shorten
 * this time, because the instances of an application usually share one ID.
 */
const restoredGraceMs = 15_000;
/** A member also counts as a successor if it joined this long before the connections closed. */
const overlapMs = 5_000;
/** After a failed write, running clients close their connections and look up the coordinator again. */
const writeFailureGraceMs = 5_000;

/** The parts of a handler's request context that identify the client and its connection. */
export interface MemberContext {
  readonly clientId: string;
  readonly connection?: object;
  watchConnection(listener: (cause: CloseCause) => void): () => void;
}

interface MemberRequest {
  readonly groupId: string;
  readonly memberId: string;
}

interface TrackedMember {
  readonly clientId: string;
  /** Negative infinity if the member joined at a previous coordinator. */
  readonly joinedAtMs: number;
  /** Maps each open connection to the function that stops watching it. */
  readonly connections: Map<object, () => void>;
  /** True if the broker or a fault has closed a connection since the member's last request. */
  isInterrupted: boolean;
  /** The time at which the client closed its last connection. Undefined while it may still be running. */
  closedAtMs: number | undefined;
  /** True if the client may have closed its last connection only because it was idle. */
  isIdle: boolean;
  /** True if a pause or a sleep explains that close, so it is not a habit of the client. */
  wasPaused: boolean;
  /** True once the member has returned after any other idle close. Its connections then prove nothing. */
  closesIdleConnections: boolean;
  /** True if the member has sent no request since the whole cluster restarted. */
  isRestored: boolean;
}

export class FastRejoin {
  readonly #shard: ShardState;
  readonly #hold: ClientHold | undefined;
  /** The members by group ID and member ID. */
  readonly #groups = new Map<string, Map<string, TrackedMember>>();
  #isDisposed = false;
  #writeFailedAtMs = Number.NEGATIVE_INFINITY;

  constructor(shard: ShardState, hold: ClientHold | undefined) {
    this.#hold = hold;
    this.#shard = shard;
  }

  /**
   * Handles a request with which a member can join. Disconnected members are removed first, so that they
   * affect neither the protocol selection nor the assignment.
   * @param handle executes the request. It calls `onResponse` with the member ID of the response.
   */
  join(
    { groupId, memberId }: MemberRequest,
    context: MemberContext,
    handle: (onResponse: (memberId: string) => void) => void,
  ): void {
    const isNew = !hasMember(this.#shard, groupId, memberId) && !isPracticeClientId(context.clientId);
    if (isNew) {
      this.#prune(groupId);
      for (const otherId of [...(this.#groups.get(groupId)?.keys() ?? [])])
        this.#removeIfDisconnected(groupId, otherId);
    }
    const joinedAtMs = isNew ? this.#shard.timers.now : undefined;
    const previousIds = new Set(memberId === '' ? listMemberIds(this.#shard, groupId) : []);
    handle((assignedId) => {
      // A late response must not count as a request, because the connection may have closed in the meantime.
      if (this.#groups.get(groupId)?.has(assignedId) !== true)
        this.track({ groupId, memberId: assignedId }, context, joinedAtMs);
    });
    // Before JoinGroup v4, a new member waits for the rebalance without an ID in any request or response.
    const memberIds = memberId === '' ? listMemberIds(this.#shard, groupId) : [memberId];
    for (const id of memberIds)
      if (!previousIds.has(id)) this.track({ groupId, memberId: id }, context, joinedAtMs);
  }

  /**
   * Records the connection of a member's request. Practice consumers are not recorded, because they
   * demonstrate Kafka's session timeout.
   */
  track(
    { groupId, memberId }: MemberRequest,
    context: MemberContext,
    joinedAtMs = Number.NEGATIVE_INFINITY,
  ): void {
    const { clientId, connection } = context;
    if (this.#isDisposed || connection === undefined || isPracticeClientId(clientId)) return;
    if (!hasMember(this.#shard, groupId, memberId)) return;
    const member = this.#getOrAdd({ groupId, memberId }, clientId, joinedAtMs);
    member.isRestored = false;
    member.isInterrupted = false;
    member.closedAtMs = undefined;
    member.closesIdleConnections ||= member.isIdle && !member.wasPaused;
    if (member.connections.has(connection)) return;
    const unwatch = context.watchConnection((cause) => {
      member.connections.delete(connection);
      member.isInterrupted ||= cause === 'broker';
      if (member.connections.size > 0 || member.isInterrupted || member.closesIdleConnections) return;
      member.isIdle = cause === 'idle';
      member.wasPaused = this.#hold?.wasInterrupted(groupId, memberId, idleGraceMs) === true;
      this.#onDisconnected(groupId, memberId, member);
    });
    member.connections.set(connection, unwatch);
  }

  /** Starts the grace period of all members. Call it after a cluster restart, before the first request. */
  trackRestoredMembers(): void {
    for (const group of allGroups(this.#shard)) {
      const { groupId } = group;
      for (const [memberId, clientId] of getMemberClientIds(group)) {
        if (isPracticeClientId(clientId)) continue;
        const member = this.#getOrAdd({ groupId, memberId }, clientId, Number.NEGATIVE_INFINITY);
        member.isRestored = true;
        this.#onDisconnected(groupId, memberId, member);
      }
    }
  }

  /**
   * Records the connection of an offset commit. A client can use a short-lived connection for it, so it
   * counts only in addition to the connection of the heartbeats.
   */
  trackCommit(request: MemberRequest, context: MemberContext): void {
    const member = this.#groups.get(request.groupId)?.get(request.memberId);
    // The commit proves that the client of a restored member is running.
    if (member?.isRestored === true) this.#untrack(request.groupId, request.memberId);
    if (member === undefined || member.connections.size === 0) return;
    this.track(request, context);
  }

  /**
   * Shortens the heartbeat interval of a new member while it can still become a successor. In consumer, share
   * and streams groups, a member receives partitions only in a heartbeat response.
   */
  limitHeartbeatInterval({ groupId, memberId }: MemberRequest, intervalMs: number): number {
    const members = this.#groups.get(groupId);
    const joinedAtMs = members?.get(memberId)?.joinedAtMs ?? Number.NEGATIVE_INFINITY;
    const isRecent = this.#shard.timers.now <= joinedAtMs + overlapMs + reconnectGraceMs;
    const canBecomeSuccessor =
      isRecent || (Number.isFinite(joinedAtMs) && this.#awaitsRestoredMembers(groupId));
    return canBecomeSuccessor && members?.size !== 1 ? Math.min(intervalMs, reconnectGraceMs) : intervalMs;
  }

  onWriteFailed(): void {
    this.#writeFailedAtMs = this.#shard.timers.now;
  }

  /** Releases the entries of members that are no longer in their groups. */
  pruneAll(): void {
    for (const groupId of this.#groups.keys()) this.#prune(groupId);
  }

  dispose(): void {
    this.#isDisposed = true;
    for (const [groupId, members] of this.#groups)
      for (const memberId of members.keys()) this.#untrack(groupId, memberId);
  }

  #getOrAdd({ groupId, memberId }: MemberRequest, clientId: string, joinedAtMs: number): TrackedMember {
    const members = this.#groups.get(groupId) ?? new Map<string, TrackedMember>();
    const member = members.get(memberId) ?? {
      clientId,
      joinedAtMs,
      connections: new Map(),
      isInterrupted: false,
      closedAtMs: undefined,
      isIdle: false,
      wasPaused: false,
      closesIdleConnections: false,
      isRestored: false,
    };
    this.#groups.set(groupId, members.set(memberId, member));
    return member;
  }

  #awaitsRestoredMembers(groupId: string): boolean {
    for (const [memberId, member] of this.#groups.get(groupId) ?? [])
      if (this.#isInRestoredGrace(groupId, memberId, member)) return true;
    return false;
  }

  /** Checks the timer instead of the clock, because a client cannot reconnect while the machine sleeps. */
  #isInRestoredGrace(groupId: string, memberId: string, { isRestored }: TrackedMember): boolean {
    return isRestored && this.#shard.timers.isScheduled(groupId, graceTimerName(memberId));
  }

  #onDisconnected(groupId: string, memberId: string, member: TrackedMember): void {
    const { timers } = this.#shard;
    member.closedAtMs = timers.now;
    timers.schedule(groupId, graceTimerName(memberId), getGraceMs(member), () => {
      this.#prune(groupId);
      if (this.#hasSuccessor(groupId, member)) this.#removeIfDisconnected(groupId, memberId);
    });
  }

  /** Returns true if a connected member joined after this one, and did so recently or is still waiting. */
  #hasSuccessor(groupId: string, member: TrackedMember): boolean {
    const members = [...(this.#groups.get(groupId) ?? [])];
    const sinceMs = this.#shard.timers.now - getGraceMs(member) - overlapMs;
    return members.some(
      ([otherId, { connections, joinedAtMs }]) =>
        connections.size > 0 &&
        joinedAtMs > member.joinedAtMs &&
        (joinedAtMs >= sinceMs || isAwaitingFirstJoin(this.#shard, groupId, otherId)),
    );
  }

  #removeIfDisconnected(groupId: string, memberId: string): void {
    const member = this.#groups.get(groupId)?.get(memberId);
    if (member?.closedAtMs === undefined || this.#isInRestoredGrace(groupId, memberId, member)) return;
    if (this.#shard.timers.now < member.closedAtMs + getGraceMs(member)) return;
    if (member.closedAtMs <= this.#writeFailedAtMs + writeFailureGraceMs) return;
    if (this.#hold?.awaitsReconnect(groupId, memberId)) return;
    this.#untrack(groupId, memberId);
    removeDisconnectedMember(this.#shard, groupId, memberId, member.clientId);
  }

  #prune(groupId: string): void {
    for (const memberId of this.#groups.get(groupId)?.keys() ?? [])
      if (!hasMember(this.#shard, groupId, memberId)) this.#untrack(groupId, memberId);
  }

  #untrack(groupId: string, memberId: string): void {
    const members = this.#groups.get(groupId);
    for (const unwatch of members?.get(memberId)?.connections.values() ?? []) unwatch();
    members?.delete(memberId);
    if (members?.size === 0) this.#groups.delete(groupId);
  }
}

function graceTimerName(memberId: string): string {
  return `reconnect ${memberId}`;
}

function getGraceMs({ isIdle, isRestored }: TrackedMember): number {
  if (isRestored) return restoredGraceMs;
  return isIdle ? idleGraceMs : reconnectGraceMs;
}
