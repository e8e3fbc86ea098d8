/**
 * The state of a classic group (the protocol before KIP-848): its members, its generation and its valid state
 * transitions. Timers, writes and responses are handled in `rebalance.ts`.
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { assert } from '../assert.ts';
import { ClassicMember, type MemberProtocol } from './classicMember.ts';
import { joinGroupError, syncGroupError } from './errorResponses.ts';
import { subscribedTopics } from './subscribedTopics.ts';

/**
 * Kafka's state names, as returned by DescribeGroups and ListGroups. `Dead` is not stored, because it means
 * that the group does not exist.
 */
type GroupState = 'Empty' | 'PreparingRebalance' | 'CompletingRebalance' | 'Stable';

const validPreviousStates: Readonly<Record<GroupState, readonly GroupState[]>> = {
  Empty: ['PreparingRebalance'],
  PreparingRebalance: ['Empty', 'CompletingRebalance', 'Stable'],
  CompletingRebalance: ['PreparingRebalance'],
  Stable: ['CompletingRebalance'],
};

/**
 * The protocol type of consumers. Kafka Connect and Schema Registry use classic groups with other protocol
 * types.
 */
const consumerProtocolType = 'consumer';

/** The initial state of a new group or of a group loaded from the log. */
interface InitialGroupState {
  readonly state: 'Empty' | 'Stable';
  readonly generation: number;
  readonly protocolType: string | null;
  readonly protocolName: string | null;
  readonly leaderId: string | null;
  /** The time of the last state change, or -1 if the stored record has an old version without this field. */
  readonly stateTimestamp: number;
}

export class ClassicGroup {
  readonly kind = 'classic';
  readonly groupId: string;
  generation: number;
  protocolType: string | null;
  protocolName: string | null;
  leaderId: string | null;
  /** The members in join order. The oldest member becomes the next leader. */
  readonly members = new Map<string, ClassicMember>();
  /** The member IDs that clients received in a MEMBER_ID_REQUIRED response but have not used to join yet. */
  readonly pendingJoin = new Set<string>();
  /** The members of the current generation that have not sent SyncGroup yet. */
  readonly pendingSync = new Set<string>();
  /** True if a member joined during the initial rebalance delay. The delay is then extended. */
  newMemberAdded = false;
  #state: GroupState;
  #previousState: GroupState | undefined;
  #stateTimestamp: number;
  #subscribedTopics: ReadonlySet<string> | null = null;
  readonly #staticMembers = new Map<string, string>();

  constructor(groupId: string, initial: InitialGroupState) {
    this.groupId = groupId;
    this.#state = initial.state;
    this.generation = initial.generation;
    this.protocolType = initial.protocolType;
    this.protocolName = initial.protocolName;
    this.leaderId = initial.leaderId;
    this.#stateTimestamp = initial.stateTimestamp;
  }

  get state(): GroupState {
    return this.#state;
  }

  /**
   * True during the first rebalance after the group was empty. This rebalance waits for the initial delay.
   */
  get isInitialRebalance(): boolean {
    return this.#state === 'PreparingRebalance' && this.#previousState === 'Empty';
  }

  get canRebalance(): boolean {
    return validPreviousStates.PreparingRebalance.includes(this.#state);
  }

  /** The time of the last state change in epoch milliseconds, or -1 if unknown. */
  get stateTimestamp(): number {
    return this.#stateTimestamp;
  }

  get usesConsumerProtocol(): boolean {
    return this.protocolType === consumerProtocolType;
  }

  transitionTo(state: GroupState, now: number): void {
    assert(
      validPreviousStates[state].includes(this.#state),
      `group ${this.groupId}: ${this.#state} to ${state}`,
    );
    this.#previousState = this.#state;
    this.#state = state;
    this.#stateTimestamp = now;
  }

  /** Starts the next generation and selects its protocol. A group without members becomes `Empty`. */
  startNextGeneration(now: number): void {
    this.generation += 1;
    this.pendingSync.clear();
    this.protocolName = this.members.size > 0 ? this.selectProtocol() : null;
    this.refreshSubscribedTopics();
    this.transitionTo(this.members.size > 0 ? 'CompletingRebalance' : 'Empty', now);
  }

  add(member: ClassicMember): void {
    const { groupInstanceId, memberId, protocolType } = member.identity;
    if (groupInstanceId !== null) {
      assert(
        !this.#staticMembers.has(groupInstanceId),
        `instance ${groupInstanceId} is in the group already`,
      );
      this.#staticMembers.set(groupInstanceId, memberId);
    }
    if (this.members.size === 0) this.protocolType = protocolType;
    this.leaderId ??= memberId;
    this.members.set(memberId, member);
    this.pendingJoin.delete(memberId);
  }

  /**
   * Removes a member, or a member ID in `pendingJoin`. Ignores an unknown ID. Does not respond to the
   * member's pending requests.
   */
  remove(memberId: string): void {
    const instanceId = this.members.get(memberId)?.identity.groupInstanceId;
    if (instanceId != null) this.#staticMembers.delete(instanceId);
    this.members.delete(memberId);
    if (this.leaderId === memberId) this.leaderId = this.members.keys().next().value ?? null;
    this.pendingJoin.delete(memberId);
    this.pendingSync.delete(memberId);
  }

  /** Returns the current member ID of a static member. */
  staticMemberId(groupInstanceId: string): string | undefined {
    return this.#staticMembers.get(groupInstanceId);
  }

  /**
   * Gives a static member a new member ID and keeps the rest of its state (KIP-345). Pending requests with
   * the old member ID fail with FENCED_INSTANCE_ID, because only one process may use a `group.instance.id`.
   */
  replaceStaticMember(groupInstanceId: string, newMemberId: string): ClassicMember {
    const oldMemberId = this.#staticMembers.get(groupInstanceId);
    const oldMember = oldMemberId === undefined ? undefined : this.members.get(oldMemberId);
    assert(
      oldMemberId !== undefined && oldMember !== undefined,
      `no static member ${groupInstanceId} to replace`,
    );
    this.members.delete(oldMemberId);
    oldMember.completeJoin(joinGroupError(errorCodes.FENCED_INSTANCE_ID, oldMemberId));
    oldMember.completeSync(syncGroupError(errorCodes.FENCED_INSTANCE_ID));
    const member = new ClassicMember(
      { ...oldMember.identity, memberId: newMemberId },
      oldMember.terms,
      oldMember.assignment,
    );
    this.members.set(newMemberId, member);
    this.#staticMembers.set(groupInstanceId, newMemberId);
    if (this.leaderId === oldMemberId) this.leaderId = newMemberId;
    return member;
  }

  /**
   * Returns NONE, UNKNOWN_MEMBER_ID, or FENCED_INSTANCE_ID if another process has taken over the instance ID.
   */
  memberError(memberId: string, groupInstanceId: string | null): number {
    if (groupInstanceId !== null) {
      const current = this.#staticMembers.get(groupInstanceId);
      if (current === undefined) return errorCodes.UNKNOWN_MEMBER_ID;
      if (current !== memberId) return errorCodes.FENCED_INSTANCE_ID;
    }
    return this.members.has(memberId) ? errorCodes.NONE : errorCodes.UNKNOWN_MEMBER_ID;
  }

  get joinedCount(): number {
    let count = 0;
    for (const member of this.members.values()) if (member.isAwaitingJoin) count += 1;
    return count;
  }

  get hasAllMembersJoined(): boolean {
    return this.pendingJoin.size === 0 && this.joinedCount === this.members.size;
  }

  /** The longest rebalance timeout of any member. */
  get rebalanceTimeoutMs(): number {
    let maxTimeoutMs = 0;
    for (const { terms } of this.members.values())
      maxTimeoutMs = Math.max(maxTimeoutMs, terms.rebalanceTimeoutMs);
    return maxTimeoutMs;
  }

  /**
   * Keeps the leader if it has rejoined, and otherwise elects a member that has rejoined. Returns false if no
   * member has rejoined.
   */
  electJoinedLeader(): boolean {
    const leader = this.leaderId === null ? undefined : this.members.get(this.leaderId);
    if (leader?.isAwaitingJoin === true) return true;
    for (const member of this.members.values()) {
      if (!member.isAwaitingJoin) continue;
      this.leaderId = member.id;
      return true;
    }
    return false;
  }

  /**
   * Returns true if a member with these protocols can join. At least one of the protocols must be supported
   * by all current members.
   */
  supportsProtocols(protocolType: string, protocols: readonly MemberProtocol[]): boolean {
    if (this.#state === 'Empty') return protocolType !== '' && protocols.length > 0;
    return this.protocolType === protocolType && protocols.some(({ name }) => this.#isSupportedByAll(name));
  }

  /**
   * Selects the protocol by vote. The candidates are the protocols that all members support, and each member
   * votes for the one it prefers. In a tie, the protocol that received a vote first wins.
   */
  selectProtocol(): string {
    const votes = new Map<string, number>();
    const members = [...this.members.values()];
    const candidates = new Set(
      members[0]?.terms.protocols.map(({ name }) => name).filter((name) => this.#isSupportedByAll(name)),
    );
    for (const member of members) {
      const vote = member.vote(candidates);
      assert(
        vote !== undefined,
        `member ${member.id} supports none of the protocols of group ${this.groupId}`,
      );
      votes.set(vote, (votes.get(vote) ?? 0) + 1);
    }
    const [winner] = [...votes].reduce((best, next) => (next[1] > best[1] ? next : best));
    return winner;
  }

  /** If the subscriptions are unknown, a group of consumers is treated as subscribed to every topic. */
  isSubscribedTo(topic: string): boolean {
    return this.#subscribedTopics?.has(topic) ?? this.usesConsumerProtocol;
  }

  get knowsSubscribedTopics(): boolean {
    return this.#subscribedTopics !== null;
  }

  /**
   * Updates the set of subscribed topics from the members' subscriptions. Offset expiration and OffsetDelete
   * use this set.
   */
  refreshSubscribedTopics(): void {
    this.#subscribedTopics = this.usesConsumerProtocol
      ? subscribedTopics(this.members.values(), this.protocolName)
      : null;
  }

  #isSupportedByAll(protocolName: string): boolean {
    for (const member of this.members.values()) if (member.metadata(protocolName) === undefined) return false;
    return true;
  }
}

export function newClassicGroup(groupId: string, now: number): ClassicGroup {
  return new ClassicGroup(groupId, {
    state: 'Empty',
    generation: 0,
    protocolType: null,
    protocolName: null,
    leaderId: null,
    stateTimestamp: now,
  });
}
