/** A member of a classic group: its join parameters, its assignment and its pending requests. */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { joinGroupError, syncGroupError } from './errorResponses.ts';
import type { JoinGroupResponse, Respond, SyncGroupResponse } from './messageTypes.ts';

/** An assignment protocol that a member supports, with the subscription in that protocol's encoding. */
export interface MemberProtocol {
  readonly name: string;
  readonly metadata: Buffer;
}

/** The parameters that a member sends with every JoinGroup. */
export interface JoinParameters {
  readonly rebalanceTimeoutMs: number;
  readonly sessionTimeoutMs: number;
  /** In the member's order of preference. */
  readonly protocols: readonly MemberProtocol[];
}

interface MemberIdentity {
  readonly memberId: string;
  /** Set for a static member (KIP-345). */
  readonly groupInstanceId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  readonly protocolType: string;
}

export const noAssignment: Buffer = Buffer.alloc(0);

export class ClassicMember {
  readonly identity: MemberIdentity;
  terms: JoinParameters;
  /** The assignment in the protocol's encoding. The coordinator forwards it without parsing it. */
  assignment: Buffer;
  /**
   * True until the member's first JoinGroup completes. A new member can time out while its JoinGroup is
   * pending, but other members cannot.
   */
  isNew = false;
  #awaitingJoin: Respond<JoinGroupResponse> | undefined;
  #awaitingSync: Respond<SyncGroupResponse> | undefined;

  constructor(identity: MemberIdentity, terms: JoinParameters, assignment: Buffer = noAssignment) {
    this.identity = identity;
    this.terms = terms;
    this.assignment = assignment;
  }

  get id(): string {
    return this.identity.memberId;
  }

  get isAwaitingJoin(): boolean {
    return this.#awaitingJoin !== undefined;
  }

  get isAwaitingSync(): boolean {
    return this.#awaitingSync !== undefined;
  }

  /**
   * True if the member has a pending request. Such a request counts as a heartbeat. The exception is the
   * first JoinGroup of a new member, because that client may have disconnected.
   */
  get hasSatisfiedHeartbeat(): boolean {
    return !this.isNew && (this.isAwaitingJoin || this.isAwaitingSync);
  }

  /**
   * Delays the response to a JoinGroup until the join phase ends. If the client retried, its earlier
   * JoinGroup may still be pending. The earlier request then fails with REBALANCE_IN_PROGRESS, so that it
   * does not wait forever.
   */
  awaitJoin(respond: Respond<JoinGroupResponse>): void {
    this.completeJoin(joinGroupError(errorCodes.REBALANCE_IN_PROGRESS, this.id));
    this.#awaitingJoin = respond;
  }

  /**
   * Delays the response to a SyncGroup until the leader's assignment is stored. If an earlier SyncGroup is
   * still pending, it fails with REBALANCE_IN_PROGRESS.
   */
  awaitSync(respond: Respond<SyncGroupResponse>): void {
    this.completeSync(syncGroupError(errorCodes.REBALANCE_IN_PROGRESS));
    this.#awaitingSync = respond;
  }

  /** Responds to the pending JoinGroup, if there is one. */
  completeJoin(response: JoinGroupResponse): void {
    const respond = this.#awaitingJoin;
    this.#awaitingJoin = undefined;
    respond?.(response);
  }

  /** Responds to the pending SyncGroup. Returns false if there is none. */
  completeSync(response: SyncGroupResponse): boolean {
    const respond = this.#awaitingSync;
    this.#awaitingSync = undefined;
    respond?.(response);
    return respond !== undefined;
  }

  /** Returns the subscription for a protocol, or undefined if the member does not support it. */
  metadata(protocolName: string): Buffer | undefined {
    return this.terms.protocols.find(({ name }) => name === protocolName)?.metadata;
  }

  /** Returns true if the protocols, their order and their metadata are unchanged. */
  matches(protocols: readonly MemberProtocol[]): boolean {
    const own = this.terms.protocols;
    return (
      own.length === protocols.length &&
      own.every(({ name, metadata }, index) => {
        const other = protocols[index];
        return other !== undefined && other.name === name && other.metadata.equals(metadata);
      })
    );
  }

  /** Returns the member's preferred protocol among the candidates. */
  vote(candidates: ReadonlySet<string>): string | undefined {
    return this.terms.protocols.find(({ name }) => candidates.has(name))?.name;
  }
}
