/**
 * The role without a known leader, with or without a vote given in this epoch: it waits to hear of one, then
 * stands itself.
 */
import { Deadline } from './deadline.ts';
import type { QuorumState } from './quorumState.ts';

export class Unattached {
  readonly name = 'unattached';
  readonly #timeoutMs: number;
  readonly #electionTimeout: Deadline;

  /** @param timeoutMs milliseconds to wait for a leader */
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
