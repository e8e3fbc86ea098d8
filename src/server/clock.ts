/**
 * The time that a cluster is told: the system's, as long as that goes forward. A cluster's deadlines are
 * times of day, and would stand still for an hour when somebody sets the clock back by one.
 */

export interface TimeSource {
  /** Milliseconds since the epoch; may be set, forward or back. */
  wall(): number;
  /** Milliseconds since some moment; never goes back, and may stand still while the machine sleeps. */
  elapsed(): number;
}

const systemTime: TimeSource = { wall: () => Date.now(), elapsed: () => performance.now() };

export class Clock {
  readonly #source: TimeSource;
  #wall: number;
  #elapsed: number;
  #now: number;

  constructor(source = systemTime) {
    this.#source = source;
    this.#wall = source.wall();
    this.#elapsed = source.elapsed();
    this.#now = this.#wall;
  }

  /** From now on it is so much later than the system says. */
  jumpForward(ms: number): void {
    this.#now += ms;
  }

  /** Whole milliseconds since the epoch, ahead of the system's clock by what that was ever set back. */
  now(): number {
    const wall = this.#source.wall();
    const elapsed = this.#source.elapsed();
    const wallDeltaMs = wall - this.#wall;
    this.#now += wallDeltaMs >= 0 ? wallDeltaMs : elapsed - this.#elapsed;
    this.#wall = wall;
    this.#elapsed = elapsed;
    return Math.floor(this.#now);
  }
}
