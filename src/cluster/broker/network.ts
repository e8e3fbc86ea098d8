/**
 * The transport between the nodes of a cluster. Outside of tests, the network is a queue that delivers
 * messages in the event loop turn in which they were sent. The simulator provides its own network with
 * delays, message loss and network partitions.
 */

export interface Network {
  /** Delivers `message` at most once, at a later time. `from` and `to` are node IDs. */
  deliver(from: number, to: number, message: () => void): void;
  /** Returns the arrival time of the next message in milliseconds, or undefined if none is in flight. */
  nextDeliveryAt(): number | undefined;
  /** Delivers all messages that are due by `now`. */
  advanceTo(now: number): void;
}

/** A network that delivers all messages in order, within one event loop turn. */
export class FifoNetwork implements Network {
  #queue: (() => void)[] = [];

  deliver(_from: number, _to: number, message: () => void): void {
    this.#queue.push(message);
  }

  nextDeliveryAt(): number | undefined {
    return this.#queue.length > 0 ? 0 : undefined;
  }

  advanceTo(): void {
    while (this.#queue.length > 0) {
      const batch = this.#queue;
      this.#queue = [];
      for (const message of batch) message();
    }
  }
}
