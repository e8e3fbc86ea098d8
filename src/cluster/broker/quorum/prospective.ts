/**
 * The Raft role that requests pre-votes without changing any epoch (KIP-996). Because of the pre-vote, a node
 * that reconnects after a network partition does not disrupt a healthy leader.
 */
import { Deadline } from './deadline.ts';
import type { QuorumState } from './quorumState.ts';
import { VoteRound } from './voteRound.ts';

export class Prospective {
  readonly name = 'prospective';
  readonly #state: QuorumState;
  readonly #round: VoteRound;
  readonly #electionTimeout: Deadline;

  constructor(state: QuorumState) {
    this.#state = state;
    this.#electionTimeout = new Deadline(state.environment.timers, () => this.#giveUp());
    this.#round = new VoteRound(state, true, {
      granted: () => state.becomeCandidate(),
      rejected: () => this.#giveUp(),
    });
  }

  get electionTimeLeft(): number {
    return this.#electionTimeout.remainingMs;
  }

  enter(): void {
    this.#electionTimeout.reset(this.#state.randomElectionTimeout());
    this.#round.start();
  }

  leave(): void {
    this.#electionTimeout.cancel();
  }

  /** Follows the last known leader again, or waits for a new one if there is none. */
  #giveUp(): void {
    const { epoch, leaderId } = this.#state;
    if (leaderId >= 0) this.#state.becomeFollower(epoch, leaderId);
    else this.#state.becomeUnattached(epoch);
  }
}
