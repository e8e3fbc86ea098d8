/** Notifies handlers that a client connection has closed, and what probably caused that. */
import type { Fault } from '../../formats/faults/fault.ts';

/** A client that closes its connection within this time after an injected fault is reacting to that fault. */
const faultReactionMs = 5_000;

/** Clients do not close a connection for idleness before this time. A Fetch waits as long by default. */
const minIdleMs = 500;

/**
 * - `broker`: the broker has closed the connection, or the client reacts to an injected fault.
 * - `idle`: the client has closed it after its longest idle time so far. The client may have exited, or it
 *   may have reached its `connections.max.idle.ms`.
 * - `client`: the client has closed it at any other time.
 */
export type CloseCause = 'broker' | 'idle' | 'client';

type CloseListener = (cause: CloseCause) => void;

export class CloseListeners {
  readonly #listeners = new Set<CloseListener>();
  #faultEndMs = Number.NEGATIVE_INFINITY;
  /** Undefined while a request has no response. */
  #idleSinceMs: number | undefined;
  #longestIdleMs = minIdleMs;

  /** @returns a function that removes the listener */
  add(listener: CloseListener): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  recordFault({ effect }: Fault, now: number): void {
    this.#faultEndMs = now + (effect.kind === 'delay' ? effect.delayMs : 0);
  }

  recordRequest(now: number): void {
    this.#longestIdleMs = Math.max(this.#longestIdleMs, this.#getIdleMs(now));
    this.#idleSinceMs = undefined;
  }

  /** Records that all requests have their responses. */
  recordIdle(now: number): void {
    this.#idleSinceMs = now;
  }

  /** Calls and removes all listeners. */
  notify(cause: CloseCause): void {
    for (const listener of [...this.#listeners]) listener(cause);
    this.#listeners.clear();
  }

  getCause(isClosedByClient: boolean, now: number): CloseCause {
    if (!isClosedByClient || now <= this.#faultEndMs + faultReactionMs) return 'broker';
    return this.#getIdleMs(now) > this.#longestIdleMs ? 'idle' : 'client';
  }

  #getIdleMs(now: number): number {
    return now - (this.#idleSinceMs ?? now);
  }
}
