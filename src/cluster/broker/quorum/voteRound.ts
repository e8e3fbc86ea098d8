/** Requests a vote or pre-vote from every other voter, until the election is decided or the role changes. */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { findMetadataPartition, type VoteResponse, voteRequest } from './messages.ts';
import type { QuorumState } from './quorumState.ts';
import { Votes } from './votes.ts';

export interface VoteListener {
  granted(votes: Votes): void;
  /** Called once when a majority is no longer possible. */
  rejected(): void;
}

export class VoteRound {
  readonly #state: QuorumState;
  readonly #preVote: boolean;
  readonly #listener: VoteListener;
  readonly #votes: Votes;
  #rejected = false;

  constructor(state: QuorumState, preVote: boolean, listener: VoteListener) {
    this.#state = state;
    this.#preVote = preVote;
    this.#listener = listener;
    this.#votes = new Votes(state.environment.voters, state.environment.nodeId);
  }

  start(): void {
    if (this.#votes.isGranted) this.#listener.granted(this.#votes);
    else for (const voterId of this.#state.environment.otherVoters) this.#requestVote(voterId);
  }

  #requestVote(voterId: number): void {
    const { log, nodeId, requests } = this.#state.environment;
    const request = voteRequest(voterId, {
      leaderId: nodeId,
      epoch: this.#state.epoch,
      log: log.end,
      preVote: this.#preVote,
    });
    requests.send(voterId, request, (response) => this.#handleResponse(voterId, response));
  }

  #handleResponse(voterId: number, response: VoteResponse | undefined): void {
    const partition = response === undefined ? undefined : findMetadataPartition(response.topics);
    if (partition === undefined) {
      this.#retry(voterId);
      return;
    }
    if (this.#state.maybeTransition(partition.leaderEpoch, partition.leaderId)) return;
    if (partition.errorCode !== errorCodes.NONE) {
      this.#retry(voterId);
      return;
    }
    this.#votes.record(voterId, partition.voteGranted);
    if (this.#votes.isGranted) {
      this.#listener.granted(this.#votes);
    } else if (this.#votes.isRejected && !this.#rejected) {
      this.#rejected = true;
      this.#listener.rejected();
    }
  }

  #retry(voterId: number): void {
    const { requests, timeouts } = this.#state.environment;
    if (!this.#rejected) requests.schedule(timeouts.retryBackoffMs, () => this.#requestVote(voterId));
  }
}
