/**
 * The network that Eddy uses outside of tests, with fault injection. A node can be isolated from the other
 * nodes, or its messages can be delayed, until the fault is cleared. Clients are not affected and can still
 * reach an isolated node. Without faults, the only overhead compared with `FifoNetwork` is a check for an
 * empty map.
 */
import { FifoNetwork, type Network } from './network.ts';
import { type Timer, Timers } from './timers.ts';

/** A network fault of one node. For a message between two slow nodes, both delays are added. */
export type NetworkFault =
  /** All messages to and from other nodes are dropped, including those in flight. */
  | { readonly kind: 'isolated' }
  /** Every message arrives after `delayMs`, in the order in which it was sent. */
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
  /** The delayed messages, in the order in which they were sent. */
  readonly #delayed = new Set<DelayedMessage>();

  /** @param now the current time, in milliseconds since the epoch */
  constructor(now: number) {
    this.#timers = new Timers(now);
  }

  /** Returns the node's network fault, if it has one. */
  getFault(nodeId: number): NetworkFault | undefined {
    return this.#faults.get(nodeId);
  }

  /** Sets the node's network fault, replacing any previous one. */
  injectFault(nodeId: number, fault: NetworkFault): void {
    this.#faults.set(nodeId, fault);
    const inFlight = this.#removeDelayed(nodeId);
    // Release the messages that the previous fault delayed. Otherwise, if the new delay is shorter, later
    // messages would overtake them.
    if (fault.kind === 'slow') this.#release(inFlight);
  }

  /** Clears the node's network fault and delivers its delayed messages immediately. */
  clearFault(nodeId: number): void {
    this.#faults.delete(nodeId);
    this.#release(this.#removeDelayed(nodeId));
  }

  deliver(from: number, to: number, message: () => void): void {
    const delayMs = this.#faults.size === 0 || from === to ? 0 : this.#delayMs(from) + this.#delayMs(to);
    if (delayMs === 0) this.#fifo.deliver(from, to, message);
    else if (delayMs < Number.POSITIVE_INFINITY) this.#deliverLater(from, to, message, delayMs);
  }

  nextDeliveryAt(): number | undefined {
    return this.#fifo.nextDeliveryAt() ?? this.#timers.nextDeadline();
  }

  advanceTo(now: number): void {
    // The FIFO queue can hold messages whose delay was cancelled. They are older than the messages that are
    // still delayed, so deliver them first.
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

  /** Removes and returns the delayed messages to or from a node. */
  #removeDelayed(nodeId: number): readonly DelayedMessage[] {
    const removed = [...this.#delayed].filter(({ from, to }) => from === nodeId || to === nodeId);
    for (const delayed of removed) {
      delayed.timer.cancel();
      this.#delayed.delete(delayed);
    }
    return removed;
  }
}
