/** A token bucket for the requests and bytes of the polls of one cluster. The caller passes the time. */

interface Traffic {
  readonly requests: number;
  readonly bytes: number;
}

/** Most requests go to every broker, so their limit is per broker. */
const requestsPerBrokerMinute = 45;
/** A smaller cluster gets the requests of this many brokers. */
const minBrokerCount = 3;
const bytesPerMinute = 1_500_000;
/** The polls may spend the budget of this period in advance, which covers the first screen. */
const maxAdvanceMs = 120_000;
/** One very large response must not stop the polls for longer than this. */
const maxPauseMs = 60_000;

export class TrafficBudget {
  /** The time at which the budget has covered all traffic so far. */
  #requestsCoveredAt = 0;
  #bytesCoveredAt = 0;

  /** The earliest time of the next round. */
  get availableAt(): number {
    return Math.max(this.#requestsCoveredAt, this.#bytesCoveredAt) - maxAdvanceMs;
  }

  /** Returns true if optional work will not delay the next round. */
  hasReserve(now: number): boolean {
    return now - this.availableAt >= maxAdvanceMs / 2;
  }

  spend({ requests, bytes }: Traffic, brokerCount: number, now: number): void {
    const extend = (coveredAt: number, minutes: number): number =>
      Math.min(Math.max(coveredAt, now) + minutes * 60_000, now + maxAdvanceMs + maxPauseMs);
    const requestsPerMinute = requestsPerBrokerMinute * Math.max(brokerCount, minBrokerCount);
    this.#requestsCoveredAt = extend(this.#requestsCoveredAt, requests / requestsPerMinute);
    this.#bytesCoveredAt = extend(this.#bytesCoveredAt, bytes / bytesPerMinute);
  }
}
