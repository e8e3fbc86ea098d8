/**
 * Delays producers while only a running group's next commit can make room. A consumer that keeps up may still
 * commit only every few seconds, and a fast producer fills the cluster in less time.
 */
import type { EvictionOrder } from './evictionOrder.ts';

export interface WaitingLimit {
  /** Returns by how much a write would exceed the size at which eviction starts. */
  getExcessBytes(bytes: number): number;
  findEvictionOrder(now: number): EvictionOrder;
}

/** The time between two attempts of a delayed write. */
export const groupWaitRetryMs = 20;
/** Twice the clients' default commit interval, and a third of their request timeout. */
const maxWaitMs = 10_000;
/** A search is expensive when there are many partitions. */
const searchPauseMs = 10;

export class GroupWait {
  readonly #limit: WaitingLimit;
  /** The first delayed write, until there is room for it. */
  #wait: { readonly bytes: number; readonly deadlineMs: number } | undefined;
  #nextSearchMs = Number.NEGATIVE_INFINITY;
  #wasDelayed = false;

  constructor(limit: WaitingLimit) {
    this.#limit = limit;
  }

  /** Returns true if a group has made no room in time. No write is then delayed until there is room again. */
  hasExpired(now: number): boolean {
    return this.#wait !== undefined && now >= this.#wait.deadlineMs;
  }

  /** Returns true if a write of this size must be attempted again later. It deletes nothing. */
  mustDelay(bytes: number, now: number): boolean {
    if (this.#wait !== undefined && this.#limit.getExcessBytes(this.#wait.bytes) <= 0) this.#wait = undefined;
    if (this.#limit.getExcessBytes(bytes) <= 0 || this.hasExpired(now)) return false;
    if (now < this.#nextSearchMs) return this.#wasDelayed;
    const { evictableBytes, laggingGroup } = this.#limit.findEvictionOrder(now);
    this.#wasDelayed = false;
    if (laggingGroup !== undefined && evictableBytes >= this.#limit.getExcessBytes(bytes)) {
      this.#wait = undefined;
      return false;
    }
    this.#nextSearchMs = now + searchPauseMs;
    if (laggingGroup === undefined) return false;
    this.#wasDelayed = true;
    this.#wait ??= { bytes, deadlineMs: now + maxWaitMs };
    return true;
  }
}
