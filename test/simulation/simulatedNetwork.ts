/**
 * The network between nodes in simulated time: it delays, reorders and loses messages and parts nodes from
 * each other, all by the seed. A node always reaches itself.
 */
import type { Network } from '../../src/broker/network.ts';

interface Message {
  readonly from: number;
  readonly at: number;
  readonly sequence: number;
  readonly deliver: () => void;
}

/** How messages fare while nothing is parted. */
export interface NetworkConditions {
  /** Probability that a message is lost. */
  readonly loss: number;
  /** Longest delay in milliseconds; each message draws its own, so a longer one is also a wilder order. */
  readonly maxDelay: number;
  /** Probability that a message is held up far beyond `maxDelay`. */
  readonly stray: number;
}

export const normalConditions: NetworkConditions = { loss: 0, maxDelay: 3, stray: 0 };

/**
 * Below the time limits of requests between nodes (2 s): a connection that has failed brings nothing any
 * more.
 */
const maxStrayDelayMs = 1_500;
/** More messages than this in one millisecond is a conversation that never ends. */
const maxMessagesPerMs = 100_000;

export class SimulatedNetwork implements Network {
  conditions: NetworkConditions = normalConditions;
  readonly #random: () => number;
  /** Links that lose everything, as `from>to`. */
  readonly #cutLinks = new Set<string>();
  /** By node: how many milliseconds longer what comes from it or goes to it may take. */
  readonly #extraDelaysMs = new Map<number, number>();
  /** Sorted by time, ties by order of sending; the last one is the next to arrive. */
  #messages: Message[] = [];
  #now: number;
  #sequence = 0;
  #deliveredNow = 0;

  constructor(now: number, random: () => number) {
    this.#now = now;
    this.#random = random;
  }

  /** Nodes of `side` and the others no longer hear each other. */
  partition(nodes: readonly number[], side: readonly number[]): void {
    for (const from of nodes) {
      for (const to of nodes) if (side.includes(from) !== side.includes(to)) this.cut(from, to);
    }
  }

  /** One direction only. What is under way there is lost as well. */
  cut(from: number, to: number): void {
    this.#cutLinks.add(`${from}>${to}`);
  }

  /** Every message to or from a node takes up to `ms` longer. */
  slow(nodeId: number, ms: number): void {
    this.#extraDelaysMs.set(nodeId, ms);
  }

  /** A machine that loses its power takes what it has sent, and what has not arrived, with it. */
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
    // Draws do not depend on what is cut, so that histories with and without a partition stay comparable.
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
