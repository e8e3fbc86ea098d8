/**
 * One deadline that is set, moved and cancelled again and again, such as an election timeout. It must not
 * outlive its role.
 */
import type { Timer, Timers } from '../timers.ts';

export class Deadline {
  readonly #timers: Timers;
  readonly #onExpire: () => void;
  #timer: Timer | undefined;
  /** In lived time. */
  #dueMs = 0;

  constructor(timers: Timers, onExpire: () => void) {
    this.#timers = timers;
    this.#onExpire = onExpire;
  }

  /** Milliseconds left; 0 when it has passed or is not set. */
  get remainingMs(): number {
    return this.#timer === undefined ? 0 : Math.max(0, this.#dueMs - this.#timers.activeMs);
  }

  /** Runs after `delay` milliseconds, instead of whenever it would have run. */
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
