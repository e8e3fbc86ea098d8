/** The Raft role of a node that has started a new epoch, voted for itself and is requesting votes. */
import { Deadline } from './deadline.ts';
import type { QuorumState } from './quorumState.ts';
import { VoteRound } from './voteRound.ts';

export class Candidate {
  readonly name = 'candidate';
  readonly #state: QuorumState;
  readonly #round: VoteRound;
  readonly #electionTimeout: Deadline;

  constructor(state: QuorumState) {
    this.#state = state;
    this.#electionTimeout = new Deadline(state.environment.timers, () => state.becomeProspective());
    this.#round = new VoteRound(state, false, {
      granted: (votes) => state.becomeLeader(votes.grantingVoters),
      rejected: () => this.#backOff(),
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

  /**
   * Waits a random time before the next election. The network has no latency, so without this wait two
   * candidates could reject each other forever.
   */
  #backOff(): void {
    const { random, timeouts } = this.#state.environment;
    this.#electionTimeout.reset(1 + Math.floor(random() * timeouts.electionBackoffMaxMs));
  }
}
