/** Notifies handlers that a client connection has closed, and whether the client alone caused that. */
import type { Fault } from '../faults/fault.ts';

/** A client that closes its connection within this time after an injected fault is reacting to that fault. */
const faultReactionMs = 5_000;

type CloseListener = (isClosedByClient: boolean) => void;

export class CloseListeners {
  readonly #listeners = new Set<CloseListener>();
  #faultEndMs = Number.NEGATIVE_INFINITY;

  /** @returns a function that removes the listener */
  add(listener: CloseListener): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  recordFault({ effect }: Fault, now: number): void {
    this.#faultEndMs = now + (effect.kind === 'delay' ? effect.delayMs : 0);
  }

  /** Calls and removes all listeners. */
  notify(isClosedByClient: boolean, now: number): void {
    const isCausedByFault = now <= this.#faultEndMs + faultReactionMs;
    for (const listener of [...this.#listeners]) listener(isClosedByClient && !isCausedByFault);
    this.#listeners.clear();
  }
}
