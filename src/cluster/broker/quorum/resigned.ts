/**
 * The Raft role of a leader that has resigned, or that has restarted while its epoch is still current. The
 * node can neither lead nor vote in this epoch. It sends EndQuorumEpoch to trigger an election (KIP-595).
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { Deadline } from './deadline.ts';
import { endQuorumEpochRequest, findMetadataPartition } from './messages.ts';
import type { QuorumState } from './quorumState.ts';

export class Resigned {
  readonly name = 'resigned';
  readonly #state: QuorumState;
  readonly #successors: readonly number[];
  readonly #electionTimeout: Deadline;

  /** @param successors the other voters, longest log first; empty if unknown */
  constructor(state: QuorumState, successors: readonly number[]) {
    this.#state = state;
    this.#successors = successors;
    this.#electionTimeout = new Deadline(state.environment.timers, () =>
      state.becomeUnattached(state.epoch + 1),
    );
  }

  get electionTimeLeft(): number {
    return this.#electionTimeout.remainingMs;
  }

  enter(): void {
    this.#electionTimeout.reset(this.#state.randomElectionTimeout());
    for (const voterId of this.#state.environment.otherVoters) this.#sendEndQuorumEpoch(voterId);
  }

  leave(): void {
    this.#electionTimeout.cancel();
  }

  #sendEndQuorumEpoch(voterId: number): void {
    const { nodeId, requests, timeouts } = this.#state.environment;
    const request = endQuorumEpochRequest({ leaderId: nodeId, epoch: this.#state.epoch }, this.#successors);
    requests.send(voterId, request, (response) => {
      const partition = response === undefined ? undefined : findMetadataPartition(response.topics);
      if (partition !== undefined && this.#state.maybeTransition(partition.leaderEpoch, partition.leaderId))
        return;
      if (partition?.errorCode === errorCodes.NONE) return;
      requests.schedule(timeouts.retryBackoffMs, () => this.#sendEndQuorumEpoch(voterId));
    });
  }
}
