/**
 * A node's epoch, leader, vote and role, modeled on Kafka's QuorumState (KIP-595, KIP-996). Every role
 * transition goes through this class and is persisted before it becomes visible.
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { assert } from '../assert.ts';
import type { Timers } from '../timers.ts';
import { Candidate } from './candidate.ts';
import type { CommitNotifier } from './commitNotifier.ts';
import { Follower } from './follower.ts';
import { Leader } from './leader.ts';
import type { LeaderAndEpoch } from './messages.ts';
import type { MetadataLog } from './metadataLog.ts';
import { Prospective } from './prospective.ts';
import type { QuorumRequestManager } from './quorumRequestManager.ts';
import { Resigned } from './resigned.ts';
import type { QuorumTimeouts } from './timeouts.ts';
import { Unattached } from './unattached.ts';

/**
 * The state that must survive a restart, so that a node cannot vote twice in one epoch. IDs are -1 if unset.
 */
export interface ElectionState {
  readonly epoch: number;
  readonly votedId: number;
  readonly leaderId: number;
}

export interface QuorumStateStore {
  /** Returns the last saved state, or undefined if the node has never voted or known a leader. */
  load(): ElectionState | undefined;
  /** Must be durable when it returns. */
  save(state: ElectionState): void;
}

/** The dependencies that all roles of a node share. */
export interface QuorumEnvironment {
  readonly nodeId: number;
  readonly voters: readonly number[];
  readonly otherVoters: readonly number[];
  readonly timeouts: QuorumTimeouts;
  readonly fetchMaxBytes: number;
  readonly timers: Timers;
  readonly store: QuorumStateStore;
  readonly log: MetadataLog;
  readonly requests: QuorumRequestManager;
  readonly commits: CommitNotifier;
  now(): number;
  random(): number;
  /** Called when the role, the leader's log or its high watermark changes, to complete waiting fetches. */
  onChange(): void;
}

/** Each role owns its timers and requests. `enter` starts them and `leave` stops them. */
export type Role = Unattached | Follower | Prospective | Candidate | Leader | Resigned;

export class QuorumState {
  readonly environment: QuorumEnvironment;
  #election: ElectionState = { epoch: 0, votedId: -1, leaderId: -1 };
  #role: Role | undefined;

  constructor(environment: QuorumEnvironment) {
    this.environment = environment;
  }

  get epoch(): number {
    return this.#election.epoch;
  }

  /** The candidate that this node voted for in this epoch, or -1. */
  get votedId(): number {
    return this.#election.votedId;
  }

  /** The leader of this epoch, -1 while it is unknown or has resigned. */
  get leaderId(): number {
    return this.#role instanceof Resigned ? -1 : this.#election.leaderId;
  }

  get leaderAndEpoch(): LeaderAndEpoch {
    return { leaderId: this.leaderId, epoch: this.epoch };
  }

  /** The current role. Undefined before `start` and after `stop`. */
  get role(): Role | undefined {
    return this.#role;
  }

  get leader(): Leader | undefined {
    return this.#role instanceof Leader ? this.#role : undefined;
  }

  /** Returns the error code for a request to the leader of `epoch`, or 0 if this node is that leader. */
  leaderError(epoch: number): number {
    if (epoch < this.epoch) return errorCodes.FENCED_LEADER_EPOCH;
    if (epoch > this.epoch) return errorCodes.UNKNOWN_LEADER_EPOCH;
    return this.leader === undefined ? errorCodes.NOT_LEADER_OR_FOLLOWER : errorCodes.NONE;
  }

  /** Enters the initial role, based on the saved state. */
  start(): void {
    const { log, nodeId, otherVoters, store } = this.environment;
    const savedElection = store.load() ?? this.#election;
    if (savedElection.epoch < log.end.epoch) {
      // The log has a later epoch than the store, so the saved vote and leader are obsolete.
      this.#election = { epoch: log.end.epoch, votedId: -1, leaderId: -1 };
    } else {
      this.#election = savedElection;
    }
    if (otherVoters.length === 0) this.becomeProspective();
    else if (this.#election.leaderId === nodeId) this.#enter(new Resigned(this, []), this.#election);
    else if (this.#election.leaderId >= 0)
      this.#enter(new Follower(this, this.#election.leaderId), this.#election);
    else this.#enter(new Unattached(this, this.randomElectionTimeout()), this.#election);
  }

  /** Leaves the current role without notifying other nodes. */
  stop(): void {
    this.#role?.leave();
    this.#role = undefined;
    this.environment.requests.reset();
  }

  /**
   * Updates this node's role from the leader and epoch in a received message. Returns true if the caller
   * should ignore the rest of the message, because the role changed or the message's epoch is stale.
   */
  maybeTransition(epoch: number, leaderId: number): boolean {
    const newLeaderId = this.#leaderToFollow(leaderId);
    if (epoch < this.epoch) return true;
    if (epoch > this.epoch) {
      if (newLeaderId === undefined) this.becomeUnattached(epoch);
      else this.becomeFollower(epoch, newLeaderId);
      return true;
    }
    if (newLeaderId === undefined || this.#role instanceof Resigned) return false;
    if (this.#election.leaderId === -1) {
      this.becomeFollower(epoch, newLeaderId);
      return true;
    }
    assert(
      newLeaderId === this.#election.leaderId,
      `epoch ${epoch} has two leaders: ${newLeaderId}, ${this.#election.leaderId}`,
    );
    return false;
  }

  /** Returns true if `leaderId` can be the leader of the current epoch, given what this node knows. */
  isConsistentLeader(leaderId: number): boolean {
    return !(this.#role instanceof Resigned) && [-1, leaderId].includes(this.#election.leaderId);
  }

  /**
   * Waits for a leader, and starts an election if none appears. Used after a higher epoch is seen or a
   * pre-vote fails.
   */
  becomeUnattached(epoch: number): void {
    assert(
      epoch > this.epoch || this.#role instanceof Prospective,
      `epoch ${epoch} is not after ${this.epoch}`,
    );
    const votedId = epoch === this.epoch ? this.votedId : -1;
    // Do not restart an election timeout that is already running. Otherwise, other nodes that keep increasing
    // the epoch could postpone this node's election forever.
    const remainingMs = this.#role?.electionTimeLeft ?? 0;
    const timeoutMs = remainingMs > 0 && epoch > this.epoch ? remainingMs : this.randomElectionTimeout();
    this.#enter(new Unattached(this, timeoutMs), { epoch, votedId, leaderId: -1 });
  }

  /** Casts this node's single vote of the current epoch. */
  vote(candidateId: number): void {
    assert(this.votedId === -1 && this.leaderId === -1, `the vote of epoch ${this.epoch} is already given`);
    const election = { epoch: this.epoch, votedId: candidateId, leaderId: -1 };
    this.#enter(new Unattached(this, this.randomElectionTimeout()), election);
  }

  becomeFollower(epoch: number, leaderId: number): void {
    assert(leaderId !== this.environment.nodeId, 'a node does not follow itself');
    assert(epoch >= this.epoch, `epoch ${epoch} is before ${this.epoch}`);
    const votedId = epoch === this.epoch ? this.votedId : -1;
    this.#enter(new Follower(this, leaderId), { epoch, votedId, leaderId });
  }

  /** Starts a pre-vote, because there is no leader or it does not respond (KIP-996). */
  becomeProspective(): void {
    assert(this.leader === undefined, 'a leader does not stand for election');
    this.#enter(new Prospective(this), this.#election);
  }

  /** Starts a pre-vote without waiting for a timeout. A resigned leader must first leave its own epoch. */
  startElection(): void {
    if (this.leader !== undefined) return;
    if (this.#role instanceof Resigned) this.becomeUnattached(this.epoch + 1);
    this.becomeProspective();
  }

  becomeCandidate(): void {
    assert(this.#role instanceof Prospective, 'only a prospective node becomes a candidate');
    const election = { epoch: this.epoch + 1, votedId: this.environment.nodeId, leaderId: -1 };
    this.#enter(new Candidate(this), election);
  }

  becomeLeader(grantingVoters: readonly number[]): void {
    const { nodeId } = this.environment;
    assert(this.#role instanceof Candidate, 'only a candidate becomes leader');
    this.#enter(new Leader(this, grantingVoters), { ...this.#election, leaderId: nodeId });
  }

  /** Resigns as leader after losing contact with the majority. */
  resign(): void {
    assert(this.leader !== undefined, 'only a leader resigns');
    this.#enter(new Resigned(this, this.leader.progress.successors()), this.#election);
  }

  /**
   * Returns a random time between one and two times the election timeout, as in Kafka, so that two nodes
   * rarely start an election together.
   */
  randomElectionTimeout(): number {
    const { random, timeouts } = this.environment;
    return timeouts.electionTimeoutMs + Math.floor(random() * timeouts.electionTimeoutMs);
  }

  #leaderToFollow(leaderId: number): number | undefined {
    // Other nodes may still report this node as the leader after it has restarted. It cannot follow itself.
    return leaderId < 0 || leaderId === this.environment.nodeId ? undefined : leaderId;
  }

  #enter(role: Role, election: ElectionState): void {
    const { commits, requests, store } = this.environment;
    const previous = this.#election;
    const unchanged =
      previous.epoch === election.epoch &&
      previous.votedId === election.votedId &&
      previous.leaderId === election.leaderId;
    if (!unchanged) store.save(election);
    this.#role?.leave();
    requests.reset();
    this.#election = election;
    this.#role = role;
    role.enter();
    // `enter` may have caused another transition, so report the current state instead of `role`.
    if (this.leader === undefined) commits.leadershipLost();
    this.environment.onChange();
    commits.announce(this.leaderAndEpoch, this.leader?.epochStartOffset);
  }
}
