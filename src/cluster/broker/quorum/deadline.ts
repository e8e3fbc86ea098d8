/**
 * A resettable timer, such as an election timeout. The Raft role that owns the timer must cancel it when the
 * node leaves that role.
 */
import type { Timer, Timers } from '../timers.ts';

export class Deadline {
  readonly #timers: Timers;
  readonly #onExpire: () => void;
  #timer: Timer | undefined;
  /** Measured in `Timers.activeMs`, not the wall clock. */
  #dueMs = 0;

  constructor(timers: Timers, onExpire: () => void) {
    this.#timers = timers;
    this.#onExpire = onExpire;
  }

  /** The time left, or 0 if the deadline has passed or is not set. */
  get remainingMs(): number {
    return this.#timer === undefined ? 0 : Math.max(0, this.#dueMs - this.#timers.activeMs);
  }

  /** Sets the deadline to `delayMs` from now, replacing any earlier one. */
  reset(delayMs: number): void {
    this.cancel();
    this.#dueMs = this.#timers.activeMs + delayMs;
    this.#timer = this.#timers.schedule(this.#timers.now + delayMs, () => {
      this.#timer = undefined;
      this.#onExpire();
    });
  }

  cancel(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
  }
}
