/** Converts the cluster's times, whose clock the user can advance, to those in an application's log. */

interface Jump {
  /** The time of the jump, on the real clock and on the cluster's clock afterwards. */
  readonly wallAt: number;
  readonly clusterAt: number;
  readonly previousAheadMs: number;
}

const maxJumps = 1_000;

export class WallClock {
  readonly #now: () => number;
  readonly #jumps: Jump[] = [];

  /** @param now returns the cluster's time */
  constructor(now: () => number) {
    this.#now = now;
  }

  get aheadMs(): number {
    return Math.round((this.#now() - Date.now()) / 1_000) * 1_000;
  }

  /** Call it before the clock moves. */
  addJump(durationMs: number): void {
    const jump = { wallAt: Date.now(), clusterAt: this.#now() + durationMs, previousAheadMs: this.aheadMs };
    if (this.#jumps.push(jump) > maxJumps) this.#jumps.shift();
  }

  convert(at: number): number {
    const jump = this.#jumps.find(({ clusterAt }) => at < clusterAt);
    return jump === undefined ? at - this.aheadMs : Math.min(at - jump.previousAheadMs, jump.wallAt);
  }
}
