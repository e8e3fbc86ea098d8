/**
 * The production network with drills: one node is cut off from the others, or everything to and from it takes
 * its time, until it is healed. Clients are no part of it: they reach an isolated node as ever. Without a
 * drill it is the FIFO network and a look at an empty map.
 */
import { FifoNetwork, type Network } from './network.ts';
import { type Timer, Timers } from './timers.ts';

/** What the network does to a node. A message between two slow nodes takes as long as both together. */
export type NetworkFault =
  /** Nothing arrives from or at the other nodes; what was under way is lost. */
  | { readonly kind: 'isolated' }
  /** Every message arrives after `delayMs` milliseconds, in the order of sending. */
  | { readonly kind: 'slow'; readonly delayMs: number };

interface DelayedMessage {
  readonly from: number;
  readonly to: number;
  readonly message: () => void;
  readonly timer: Timer;
}

export class FaultInjectingNetwork implements Network {
  readonly #fifo = new FifoNetwork();
  readonly #faults = new Map<number, NetworkFault>();
  readonly #timers: Timers;
  /** In the order of sending. */
  readonly #delayed = new Set<DelayedMessage>();

  /** @param now milliseconds since the epoch */
  constructor(now: number) {
    this.#timers = new Timers(now);
  }

  /** undefined when the network treats the node as any other. */
  getFault(nodeId: number): NetworkFault | undefined {
    return this.#faults.get(nodeId);
  }

  /** A node has one drill at a time: the last one counts. */
  injectFault(nodeId: number, fault: NetworkFault): void {
    this.#faults.set(nodeId, fault);
    const inFlight = this.#removeDelayed(nodeId);
    // A connection keeps its order: under a shorter delay, what is sent now would overtake what was sent
    // before.
    if (fault.kind === 'slow') this.#release(inFlight);
  }

  /** What was held up arrives at once. */
  clearFault(nodeId: number): void {
    this.#faults.delete(nodeId);
    this.#release(this.#removeDelayed(nodeId));
  }

  deliver(from: number, to: number, message: () => void): void {
    const delayMs = this.#faults.size === 0 || from === to ? 0 : this.#delayMs(from) + this.#delayMs(to);
    if (delayMs === 0) this.#fifo.deliver(from, to, message);
    else if (delayMs < Number.POSITIVE_INFINITY) this.#deliverLater(from, to, message, delayMs);
  }

  nextArrival(): number | undefined {
    return this.#fifo.nextArrival() ?? this.#timers.nextDeadline();
  }

  advanceTo(now: number): void {
    // What was released is older than what is held up since.
    this.#fifo.advanceTo();
    this.#timers.advanceTo(now);
    this.#fifo.advanceTo();
  }

  #delayMs(nodeId: number): number {
    const fault = this.#faults.get(nodeId);
    if (fault === undefined) return 0;
    return fault.kind === 'isolated' ? Number.POSITIVE_INFINITY : fault.delayMs;
  }

  #deliverLater(from: number, to: number, message: () => void, delayMs: number): void {
    const timer = this.#timers.schedule(this.#timers.now + delayMs, () => {
      this.#delayed.delete(delayed);
      message();
    });
    const delayed: DelayedMessage = { from, to, message, timer };
    this.#delayed.add(delayed);
  }

  #release(messages: readonly DelayedMessage[]): void {
    for (const { from, to, message } of messages) this.#fifo.deliver(from, to, message);
  }

  /** Messages held up on their way to or from a node, which are then under way no more. */
  #removeDelayed(nodeId: number): readonly DelayedMessage[] {
    const removed = [...this.#delayed].filter(({ from, to }) => from === nodeId || to === nodeId);
    for (const delayed of removed) {
      delayed.timer.cancel();
      this.#delayed.delete(delayed);
    }
    return removed;
  }
}
