/**
 * A clock that never goes backwards. With the system clock, setting the time back by an hour would delay
 * every deadline by an hour. Unlike `performance.now`, it includes the time in which the machine sleeps.
 */

export interface TimeSource {
  /** Returns milliseconds since the epoch. It can jump in either direction. */
  wall(): number;
  /** Returns monotonic milliseconds. It may pause while the machine sleeps. */
  elapsed(): number;
}

const systemTime: TimeSource = { wall: () => Date.now(), elapsed: () => performance.now() };

export class Clock {
  readonly #source: TimeSource;
  #lastWallMs: number;
  #lastElapsedMs: number;
  #nowMs: number;

  constructor(source = systemTime) {
    this.#source = source;
    this.#lastWallMs = source.wall();
    this.#lastElapsedMs = source.elapsed();
    this.#nowMs = this.#lastWallMs;
  }

  /** Moves this clock ahead of the system clock permanently. */
  jumpForward(ms: number): void {
    this.#nowMs += ms;
  }

  /** Returns whole milliseconds since the epoch. Backward jumps of the system clock are ignored. */
  now(): number {
    const wall = this.#source.wall();
    const elapsed = this.#source.elapsed();
    const wallDeltaMs = wall - this.#lastWallMs;
    this.#nowMs += wallDeltaMs >= 0 ? wallDeltaMs : elapsed - this.#lastElapsedMs;
    this.#lastWallMs = wall;
    this.#lastElapsedMs = elapsed;
    return Math.floor(this.#nowMs);
  }

  /** Converts a result of `now` to the time of the system clock. */
  toWallTime(timeMs: number): number {
    const ageMs = this.now() - timeMs;
    return this.#lastWallMs - ageMs;
  }
}

const sharedClock = new Clock();

/** Returns the time for intervals, deadlines and cache ages. Never display it or compare it with a date. */
export function monotonicNow(): number {
  return sharedClock.now();
}

/** Converts a result of `monotonicNow` to a time that can be displayed. */
export function toWallTime(monotonicMs: number): number {
  return sharedClock.toWallTime(monotonicMs);
}

/** Returns a function like `monotonicNow` for an injected wall clock, which it first reads when called. */
export function toMonotonic(wall: () => number): () => number {
  let clock: Clock | undefined;
  return () => {
    clock ??= new Clock({ ...systemTime, wall });
    return clock.now();
  };
}

/**
 * Checks the age of a wall clock time, for data that has no monotonic time. If the clock was set back before
 * `since`, the age is unknown, and the interval counts as elapsed.
 */
export function hasElapsed(intervalMs: number, since: number, now: number): boolean {
  return now < since || now - since >= intervalMs;
}
