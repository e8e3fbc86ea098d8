/**
 * The Raft role of a node that knows no leader, whether or not it has voted. It starts an election if no
 * leader appears in time.
 */
import { Deadline } from './deadline.ts';
import type { QuorumState } from './quorumState.ts';

export class Unattached {
  readonly name = 'unattached';
  readonly #timeoutMs: number;
  readonly #electionTimeout: Deadline;

  /** @param timeoutMs how long to wait for a leader */
  constructor(state: QuorumState, timeoutMs: number) {
    this.#timeoutMs = timeoutMs;
    this.#electionTimeout = new Deadline(state.environment.timers, () => state.becomeProspective());
  }

  get electionTimeLeft(): number {
    return this.#electionTimeout.remainingMs;
  }

  enter(): void {
    this.#electionTimeout.reset(this.#timeoutMs);
  }

  leave(): void {
    this.#electionTimeout.cancel();
  }
}
