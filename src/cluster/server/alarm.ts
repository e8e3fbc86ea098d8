/**
 * The single Node.js timer of a cluster. It fires when the cluster's next deadline is due.
 *
 * An idle cluster has about 20 deadlines per second, and waking up costs more than running them. While the
 * cluster is idle, the alarm therefore fires only every `idleIntervalMs`. This does not change the
 * cluster's history, because `Cluster.advanceTo` runs each deadline at its scheduled time, and does so before
 * any new input. While clients are active, only the routine deadlines between nodes wait that long.
 */
import type { Clock } from '../../base/time/clock.ts';

/** The maximum delay of a Node.js timer. For a later deadline, the alarm is set again after it fires. */
const maxTimerMs = 2 ** 31 - 1;
/** It must be less than the delay that `Cluster.advanceTo` catches up on. */
export const idleIntervalMs = 250;
/** Long enough for the effects of an input, such as a failover, to be reported without a delay. */
const idleAfterMs = 1_000;

export interface AlarmHost {
  /** Runs the due deadlines, and sets the alarm again. */
  onDue(): void;
  /** Returns true if a client is waiting, or a log is being compacted. */
  isBusy(): boolean;
}

export class Alarm {
  readonly #clock: Clock;
  readonly #host: AlarmHost;
  #timer: NodeJS.Timeout | undefined;
  #deadlineMs = Number.POSITIVE_INFINITY;
  /** True if `set` was called since the alarm last fired, which means that the cluster had an input. */
  #hadInput = false;
  #idleFromMs = 0;
  /** The earliest time of the next alarm. It is set only while the alarm of an idle cluster fires. */
  #notBeforeMs = 0;

  constructor(clock: Clock, host: AlarmHost) {
    this.#clock = clock;
    this.#host = host;
  }

  /**
   * Sets the alarm, unless it is already set for an earlier time. Call it after every input.
   * @param deadline in milliseconds since the epoch, or undefined for none
   */
  set(deadline: number = Number.POSITIVE_INFINITY): void {
    this.#hadInput = true;
    // If the alarm fires before anything is due, it is simply set again. That is cheaper than resetting the
    // timer for every request.
    if (deadline >= this.#deadlineMs) return;
    clearTimeout(this.#timer);
    this.#deadlineMs = Math.max(deadline, this.#notBeforeMs);
    const delayMs = Math.min(maxTimerMs, Math.max(0, this.#deadlineMs - this.#clock.now()));
    this.#timer = setTimeout(() => this.#fire(), delayMs);
  }

  /** Cancels the alarm until the next `set`. */
  stop(): void {
    clearTimeout(this.#timer);
    this.#deadlineMs = Number.POSITIVE_INFINITY;
  }

  #fire(): void {
    const now = this.#clock.now();
    if (this.#hadInput) this.#idleFromMs = now + idleAfterMs;
    if (now >= this.#idleFromMs && !this.#host.isBusy()) this.#notBeforeMs = now + idleIntervalMs;
    this.#deadlineMs = Number.POSITIVE_INFINITY;
    this.#host.onDue();
    this.#notBeforeMs = 0;
    this.#hadInput = false;
  }
}
