/**
 * Deterministic timers. The owner of the clock calls `advanceTo`, which runs the due callbacks in deadline
 * order. This class must not read a clock or start a real timer.
 *
 * The clock can also jump forward in two ways:
 * - `skip` postpones all deadlines. It is used after the machine slept or the thread was blocked.
 * - `leap` is a fast-forward. It postpones only the timeouts between nodes, so that client sessions,
 *   transactions and stored data expire sooner.
 */
import { DeadlineHeap, type Timer } from './deadlineHeap.ts';

export type { Timer } from './deadlineHeap.ts';

/** Returns the earlier of two deadlines. Undefined means that there is no deadline. */
export function earlierOf(a: number | undefined, b: number | undefined): number | undefined {
  return a === undefined || (b !== undefined && b < a) ? b : a;
}

export class Timers {
  #now: number;
  /** The start time plus the length of all clock jumps (`skip` and `leap`). */
  #activeOriginMs: number;
  #skippedMs = 0;
  #wokeAtMs = Number.NEGATIVE_INFINITY;
  #catchUpEndMs = Number.NEGATIVE_INFINITY;
  #pendingStepCount = 0;
  #sequence = 0;
  readonly #timeouts: DeadlineHeap;
  readonly #expiries: DeadlineHeap;

  constructor(now: number) {
    this.#now = now;
    this.#activeOriginMs = now;
    this.#timeouts = new DeadlineHeap(now);
    this.#expiries = new DeadlineHeap(now);
  }

  /** The current time, in milliseconds since the epoch. It never decreases. */
  get now(): number {
    return this.#now;
  }

  /**
   * The time since the start, excluding clock jumps (`skip` and `leap`). Use it to measure how long a peer
   * has been inactive.
   */
  get activeMs(): number {
    return this.#now - this.#activeOriginMs;
  }

  /** The current time minus all skipped time. Use it to measure a client's timeout across a sleep. */
  get awakeMs(): number {
    return this.#now - this.#skippedMs;
  }

  /** The time at which the last `skip` ended. */
  get wokeAtMs(): number {
    return this.#wokeAtMs;
  }

  /**
   * Calls `run` at the time `at`. A deadline in the past runs at the next `advanceTo`.
   * @param isRoutine true if `run` only keeps idle nodes in contact, so that no client waits for it
   */
  schedule(at: number, run: (now: number) => void, isRoutine = false): Timer {
    return this.#timeouts.add(at, this.#sequence++, run, isRoutine);
  }

  /**
   * Like `schedule`, but `leap` does not postpone the deadline. Use it for the expiration of client sessions
   * and stored data.
   */
  scheduleExpiry(at: number, run: (now: number) => void): Timer {
    return this.#expiries.add(at, this.#sequence++, run);
  }

  /**
   * Schedules the next step of long background work. A late clock does not catch up on missed steps. If steps
   * take longer than their pause, each catch-up would make the next one longer, while all clients wait.
   */
  scheduleStep(pauseMs: number, run: () => void): void {
    this.#pendingStepCount += 1;
    this.scheduleExpiry(Math.max(this.#now + pauseMs, this.#catchUpEndMs + 1), () => {
      this.#pendingStepCount -= 1;
      run();
    });
  }

  get hasPendingSteps(): boolean {
    return this.#pendingStepCount > 0;
  }

  /** Declares that the owner will run all deadlines up to `endMs` before it handles any input. */
  beginCatchUp(endMs: number): void {
    this.#catchUpEndMs = endMs;
  }

  /** Returns the earliest deadline, or undefined if nothing is scheduled. */
  nextDeadline(): number | undefined {
    return earlierOf(this.#timeouts.nextDeadline(), this.#expiries.nextDeadline());
  }

  /** Like `nextDeadline`, but routine deadlines count as `routineDelayMs` later. */
  nextWakeUp(routineDelayMs: number): number | undefined {
    const first = this.nextDeadline();
    if (first === undefined || routineDelayMs === 0) return first;
    return earlierOf(this.#timeouts.nextUrgentDeadline(first + routineDelayMs), this.nextExpiry());
  }

  nextExpiry(): number | undefined {
    return this.#expiries.nextDeadline();
  }

  /** Advances the clock by `ms` and postpones all deadlines by the same amount. */
  skip(ms: number): void {
    this.#expiries.postponeAll(ms);
    this.leap(ms);
    this.#skippedMs += ms;
    this.#wokeAtMs = this.#now;
  }

  /** Advances the clock by `ms` and postpones all deadlines, except those from `scheduleExpiry`. */
  leap(ms: number): void {
    this.#now += ms;
    this.#activeOriginMs += ms;
    this.#timeouts.postponeAll(ms);
  }

  /** Sets the current time without running any callbacks. */
  setTime(now: number): void {
    if (now > this.#now) this.#now = now;
  }

  /**
   * Sets the current time and runs all due callbacks. If a callback schedules another one that is already
   * due, that one runs too.
   */
  advanceTo(now: number): void {
    this.setTime(now);
    while ((this.nextDeadline() ?? Infinity) <= this.#now) {
      const entry = this.#earliestHeap().pop();
      const run = entry?.run;
      if (entry !== undefined) entry.run = undefined;
      run?.(this.#now);
    }
  }

  /** Returns the heap that contains the earliest deadline. */
  #earliestHeap(): DeadlineHeap {
    const timeout = this.#timeouts.nextDeadline() ?? Infinity;
    const expiry = this.#expiries.nextDeadline() ?? Infinity;
    if (timeout !== expiry) return timeout < expiry ? this.#timeouts : this.#expiries;
    const isExpiry =
      (this.#expiries.peek()?.sequence ?? Infinity) < (this.#timeouts.peek()?.sequence ?? Infinity);
    return isExpiry ? this.#expiries : this.#timeouts;
  }
}
