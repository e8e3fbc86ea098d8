/** The one timer of a cluster: rings when its next deadline is due. */
import type { Clock } from './clock.ts';

/** The longest that one timer of Node can wait; a later deadline is set again. */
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

  /** @param deadline in milliseconds since the epoch; undefined = none */
  set(deadline: number = Number.POSITIVE_INFINITY): void {
    // One that rings too early finds nothing due and is set again: cheaper than a timer per request.
    if (deadline >= this.#deadlineMs) return;
    clearTimeout(this.#timer);
    this.#deadlineMs = deadline;
    const delayMs = Math.min(maxTimerMs, Math.max(0, deadline - this.#clock.now()));
    this.#timer = setTimeout(() => {
      this.#deadlineMs = Number.POSITIVE_INFINITY;
      this.#onDue();
    }, delayMs);
  }

  /** It does not ring until it is set again. */
  stop(): void {
    clearTimeout(this.#timer);
    this.#deadlineMs = Number.POSITIVE_INFINITY;
  }
}
