/**
 * A wall clock that never goes backwards. The cluster's deadlines are wall clock times, so setting the system
 * clock back by an hour would otherwise delay them all by an hour.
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
}
