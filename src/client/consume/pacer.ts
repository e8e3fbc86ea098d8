/**
 * A rate limiter whose rate can change at any time, even while callers are waiting. The clock is injected, so
 * tests do not have to wait.
 */
import { monotonicNow } from '../../base/time/clock.ts';

export interface PacerClock {
  now(): number;
  /** Calls `callback` once after the delay. Returns a function that cancels the timer. */
  after(delayMs: number, callback: () => void): () => void;
}

/**
 * After a stall, the pacer allows a burst of work to catch up. The burst makes up for at most this many
 * milliseconds.
 */
const maxCatchUpMs = 100;

export class Pacer {
  readonly #clock: PacerClock;
  readonly #waiting: (() => void)[] = [];
  #perSecond: number;
  #nextAtMs: number;
  #cancel: (() => void) | undefined;
  #stopped = false;

  /** A rate of 0 blocks all work until `setRate` is called. */
  constructor(perSecond: number, clock: PacerClock = systemClock) {
    this.#clock = clock;
    this.#perSecond = perSecond;
    this.#nextAtMs = clock.now();
  }

  setRate(perSecond: number): void {
    this.#perSecond = perSecond;
    this.#nextAtMs = this.#clock.now();
    this.#release();
  }

  /** Releases all current and future callers immediately, so that they can notice that the work has ended. */
  stop(): void {
    this.#stopped = true;
    this.#release();
  }

  /**
   * Returns a promise that resolves when the next unit of work may start, or undefined if it may start now.
   */
  acquire(): Promise<void> | undefined {
    if (this.#waiting.length === 0 && this.#tryAcquire()) {
      return undefined;
    }
    return new Promise((resolve) => {
      this.#waiting.push(resolve);
      this.#release();
    });
  }

  #tryAcquire(): boolean {
    if (this.#stopped) {
      return true;
    }
    const now = this.#clock.now();
    if (this.#perSecond <= 0 || this.#nextAtMs > now) {
      return false;
    }
    this.#nextAtMs = Math.max(this.#nextAtMs, now - maxCatchUpMs) + 1000 / this.#perSecond;
    return true;
  }

  /** Releases as many waiting callers as the rate allows, and sets a timer for the rest. */
  #release(): void {
    this.#cancel?.();
    this.#cancel = undefined;
    while (this.#waiting.length > 0 && this.#tryAcquire()) {
      this.#waiting.shift()?.();
    }
    if (this.#waiting.length > 0 && this.#perSecond > 0) {
      this.#cancel = this.#clock.after(Math.max(1, this.#nextAtMs - this.#clock.now()), () =>
        this.#release(),
      );
    }
  }
}

const systemClock: PacerClock = {
  now: monotonicNow,
  after(delayMs, callback) {
    const timer = setTimeout(callback, delayMs);
    return () => clearTimeout(timer);
  },
};
