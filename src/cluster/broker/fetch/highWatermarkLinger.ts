/**
 * Decides when a new high watermark completes a follower's fetch. Normally it does so immediately (KIP-1166).
 * During a burst of appends, it waits briefly for the next records and is sent with them, which halves the
 * number of fetches. Producers and consumers are not delayed, because they use the leader's high watermark.
 */

/** The longest delay of a high watermark. A longer pause between records also ends a burst. */
const lingerMs = 10;
/** The number of responses with records after which a burst starts to delay high watermarks. */
const minBurstResponses = 8;

export class HighWatermarkLinger {
  #burstResponses = 0;
  #burstEndMs = 0;

  /** Called for each response with records. */
  onRecordsSent(now: number): void {
    this.#burstResponses = now < this.#burstEndMs ? this.#burstResponses + 1 : 1;
    this.#burstEndMs = now + lingerMs;
  }

  /** Returns the time until which a high watermark waits for records, or undefined if it does not wait. */
  getDeadline(now: number): number | undefined {
    return this.#burstResponses >= minBurstResponses && now < this.#burstEndMs ? this.#burstEndMs : undefined;
  }
}
