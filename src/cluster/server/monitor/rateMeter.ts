/** Estimates a rate over a sliding window from two counters, so that adding a sample allocates nothing. */

const windowMs = 5_000;

export class RateMeter {
  #windowStart = Number.NEGATIVE_INFINITY;
  #currentCount = 0;
  #previousCount = 0;

  add(at: number, count: number): void {
    this.#advance(at);
    this.#currentCount += count;
  }

  getRatePerSecond(now: number): number {
    this.#advance(now);
    const previousShare = 1 - Math.max(0, now - this.#windowStart) / windowMs;
    return ((this.#previousCount * previousShare + this.#currentCount) * 1_000) / windowMs;
  }

  #advance(now: number): void {
    const elapsedMs = now - this.#windowStart;
    if (elapsedMs < windowMs) return;
    const isAdjacent = elapsedMs < 2 * windowMs;
    this.#previousCount = isAdjacent ? this.#currentCount : 0;
    this.#currentCount = 0;
    this.#windowStart = isAdjacent ? this.#windowStart + windowMs : now;
  }
}
