/**
 * Deadlines as data: who owns the clock calls `advanceTo`, and whatever is due runs, in order of its
 * deadline. It must not read a clock or arm a real timer. Time that nobody could use, since the machine slept
 * or the thread was held up, is skipped: every deadline then comes as much later. A leap is skipped by what
 * nodes expect of each other, and brings nearer what expires: sessions of clients, transactions, stored data.
 */
import { type Deadline, DeadlineHeap, type Timer } from './deadlines.ts';

export type { Timer } from './deadlines.ts';

export class Timers {
  #now: number;
  /** The time of day at which lived time began, and later by all that was skipped since. */
  #activeOriginMs: number;
  #sequence = 0;
  readonly #timeouts: DeadlineHeap;
  readonly #expiries: DeadlineHeap;

  constructor(now: number) {
    this.#now = now;
    this.#activeOriginMs = now;
    this.#timeouts = new DeadlineHeap(now);
    this.#expiries = new DeadlineHeap(now);
  }

  /** Milliseconds since the epoch, as last told; never goes back. */
  get now(): number {
    return this.#now;
  }

  /**
   * Begins at 0 and grows as `now` does, but not by what was skipped: how long somebody has been silent is a
   * difference of this.
   */
  get activeMs(): number {
    return this.#now - this.#activeOriginMs;
  }

  /** Runs `run` once the time is `at`; a deadline in the past runs at the next `advanceTo`. */
  schedule(at: number, run: (now: number) => void): Timer {
    return this.#timeouts.add(at, this.#sequence++, run);
  }

  /** The same for what a client or stored data has a certain time for: a leap brings it nearer. */
  scheduleExpiry(at: number, run: (now: number) => void): Timer {
    return this.#expiries.add(at, this.#sequence++, run);
  }

  /** The earliest deadline, or undefined when nothing waits. */
  nextDeadline(): number | undefined {
    return this.#earliestHeap().nextDeadline();
  }

  nextExpiry(): number | undefined {
    return this.#expiries.nextDeadline();
  }

  /** It is `ms` later, and nobody was there meanwhile. */
  skip(ms: number): void {
    this.#expiries.putOff(ms);
    this.leap(ms);
  }

  /** It is `ms` later for what expires, and for nothing else. */
  leap(ms: number): void {
    this.#now += ms;
    this.#activeOriginMs += ms;
    this.#timeouts.putOff(ms);
  }

  /** Tells the time and runs nothing yet: what is scheduled next counts from it. */
  setTime(now: number): void {
    if (now > this.#now) this.#now = now;
  }

  /** Tells the time and runs everything due, including what that schedules for a time already past. */
  advanceTo(now: number): void {
    this.setTime(now);
    for (
      let heap = this.#earliestHeap();
      (heap.nextDeadline() ?? Infinity) <= this.#now;
      heap = this.#earliestHeap()
    ) {
      const entry: Deadline | undefined = heap.pop();
      const run = entry?.run;
      if (entry !== undefined) entry.run = undefined;
      run?.(this.#now);
    }
  }

  /** Those of which the earliest deadline is one. */
  #earliestHeap(): DeadlineHeap {
    const [timeout, expiry] = [
      this.#timeouts.nextDeadline() ?? Infinity,
      this.#expiries.nextDeadline() ?? Infinity,
    ];
    if (timeout !== expiry) return timeout < expiry ? this.#timeouts : this.#expiries;
    const isExpiry =
      (this.#expiries.peek()?.sequence ?? Infinity) < (this.#timeouts.peek()?.sequence ?? Infinity);
    return isExpiry ? this.#expiries : this.#timeouts;
  }
}
