/**
 * The network between nodes in simulated time. It delays, reorders and loses messages and partitions the
 * nodes, as determined by the seed. A node can always reach itself.
 */
import type { Network } from '../../src/cluster/broker/network.ts';

interface Message {
  readonly from: number;
  readonly at: number;
  readonly sequence: number;
  readonly deliver: () => void;
}

/** The loss and delay on links that are not cut. */
export interface NetworkConditions {
  /** The probability that a message is lost. */
  readonly loss: number;
  /**
   * The maximum delay in milliseconds. Each message has its own random delay, so a higher value also causes
   * more reordering.
   */
  readonly maxDelay: number;
  /** The probability that a message is delayed far beyond `maxDelay`. */
  readonly stray: number;
}

export const normalConditions: NetworkConditions = { loss: 0, maxDelay: 3, stray: 0 };

/** Below the 2 s timeout of requests between nodes, because a failed connection delivers nothing more. */
const maxStrayDelayMs = 1_500;
/** More messages than this in one millisecond indicate an endless loop. */
const maxMessagesPerMs = 100_000;

export class SimulatedNetwork implements Network {
  conditions: NetworkConditions = normalConditions;
  readonly #random: () => number;
  /** Links that drop all messages, as `from>to`. */
  readonly #cutLinks = new Set<string>();
  /** The maximum extra delay for messages to or from each slow node. */
  readonly #extraDelaysMs = new Map<number, number>();
  /** Sorted by descending arrival time, then by descending send order, so the last element arrives next. */
  #messages: Message[] = [];
  #now: number;
  #sequence = 0;
  #deliveredNow = 0;

  constructor(now: number, random: () => number) {
    this.#now = now;
    this.#random = random;
  }

  /** Cuts all links between the nodes in `side` and the others. */
  partition(nodes: readonly number[], side: readonly number[]): void {
    for (const from of nodes) {
      for (const to of nodes) if (side.includes(from) !== side.includes(to)) this.cut(from, to);
    }
  }

  /** Cuts a link in one direction. Messages in flight on it are lost too. */
  cut(from: number, to: number): void {
    this.#cutLinks.add(`${from}>${to}`);
  }

  /** Delays every message to or from a node by up to `ms` more. */
  slow(nodeId: number, ms: number): void {
    this.#extraDelaysMs.set(nodeId, ms);
  }

  /** Drops a node's messages in flight, as when its machine loses power. */
  dropMessagesFrom(nodeId: number): void {
    this.#messages = this.#messages.filter(({ from }) => from !== nodeId);
  }

  heal(): void {
    this.#cutLinks.clear();
    this.#extraDelaysMs.clear();
    this.conditions = normalConditions;
  }

  deliver(from: number, to: number, message: () => void): void {
    if (from === to) {
      this.#insert(from, this.#now, message);
      return;
    }
    const { loss, maxDelay, stray } = this.conditions;
    // Draw the random numbers even for a cut link, so that histories with and without a partition stay
    // comparable.
    const lost = this.#random() < loss;
    const isStray = this.#random() < stray;
    const extraDelayMs = Math.max(this.#extraDelaysMs.get(from) ?? 0, this.#extraDelaysMs.get(to) ?? 0);
    const delay = Math.floor(this.#random() * ((isStray ? maxStrayDelayMs : maxDelay + extraDelayMs) + 1));
    const link = `${from}>${to}`;
    if (lost || this.#cutLinks.has(link)) return;
    this.#insert(from, this.#now + delay, () => {
      if (!this.#cutLinks.has(link)) message();
    });
  }

  nextDeliveryAt(): number | undefined {
    return this.#messages.at(-1)?.at;
  }

  advanceTo(now: number): void {
    if (now > this.#now) {
      this.#now = now;
      this.#deliveredNow = 0;
    }
    for (let next = this.#messages.at(-1); next !== undefined; next = this.#messages.at(-1)) {
      if (next.at > this.#now) return;
      this.#messages.pop();
      this.#deliveredNow += 1;
      if (this.#deliveredNow > maxMessagesPerMs) throw new Error('the nodes are in an endless message loop');
      next.deliver();
    }
  }

  #insert(from: number, at: number, deliver: () => void): void {
    const message = { from, at, sequence: this.#sequence++, deliver };
    let low = 0;
    let high = this.#messages.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#messages[middle] as Message).at > at) low = middle + 1;
      else high = middle;
    }
    this.#messages.splice(low, 0, message);
  }
}
