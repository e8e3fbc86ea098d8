/** The single Node.js timer of a cluster. It fires when the cluster's next deadline is due. */
import type { Clock } from './clock.ts';

/** The maximum delay of a Node.js timer. For a later deadline, the alarm is set again after it fires. */
const maxTimerMs = 2 ** 31 - 1;

export class Alarm {
  readonly #clock: Clock;
  readonly #onDue: () => void;
  #timer: NodeJS.Timeout | undefined;
  #deadlineMs = Number.POSITIVE_INFINITY;

  constructor(clock: Clock, onDue: () => void) {
    this.#clock = clock;
    this.#onDue = onDue;
  }

  /**
   * Sets the alarm, unless it is already set for an earlier time.
   * @param deadline in milliseconds since the epoch, or undefined for none
   */
  set(deadline: number = Number.POSITIVE_INFINITY): void {
    // If the alarm fires before anything is due, it is simply set again. That is cheaper than resetting the
    // timer for every request.
    if (deadline >= this.#deadlineMs) return;
    clearTimeout(this.#timer);
    this.#deadlineMs = deadline;
    const delayMs = Math.min(maxTimerMs, Math.max(0, deadline - this.#clock.now()));
    this.#timer = setTimeout(() => {
      this.#deadlineMs = Number.POSITIVE_INFINITY;
      this.#onDue();
    }, delayMs);
  }

  /** Cancels the alarm until the next `set`. */
  stop(): void {
    clearTimeout(this.#timer);
    this.#deadlineMs = Number.POSITIVE_INFINITY;
  }
}
