/** Limits the number and the total duration of look-ups. Both limits allow a burst, like a token bucket. */

/** A client opens several connections in a row. A connection that closes sooner causes no look-up. */
const minDelayMs = 50;
const maxDelayMs = 10_000;
/** Linux needs about 5 ms to list the sockets of one IP version, even if there are few. */
const batchIntervalMs = 2_000;
const burstBatches = 8;
/** Slow look-ups take one part in 200 of the time, unless that needs more than `maxDelayMs`. */
const pauseFactor = 200;
const burstMs = 4_000;

export class LookupBudget {
  #countLimitedUntil = Number.NEGATIVE_INFINITY;
  #durationLimitedUntil = Number.NEGATIVE_INFINITY;

  getDelayMs(now: number): number {
    return Math.max(minDelayMs, this.#countLimitedUntil - now, this.#durationLimitedUntil - now);
  }

  addBatch(startedAt: number, now: number): void {
    const intervalStart = Math.max(this.#countLimitedUntil, now - burstBatches * batchIntervalMs);
    this.#countLimitedUntil = intervalStart + batchIntervalMs;
    const pauseStart = Math.max(this.#durationLimitedUntil, now - burstMs * pauseFactor);
    this.#durationLimitedUntil = Math.min(pauseStart + (now - startedAt) * pauseFactor, now + maxDelayMs);
  }
}
