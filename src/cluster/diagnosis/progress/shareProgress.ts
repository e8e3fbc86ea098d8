/**
 * Detects the acknowledgements of a share group in one partition. Its reported start offset is outdated until
 * the broker next stores the partition's state, and an expired lock also causes that. The lag is current.
 */
interface ShareOffsets {
  readonly start: number;
  readonly lag: number;
  /** Read after the lag, so it can include newer messages. */
  readonly end: number;
}

export class ShareProgress {
  /** The time at which the group was last seen to have finished a message. */
  acknowledgedAt: number | undefined;
  #previous: ShareOffsets | undefined;
  /** An upper bound of the number of finished offsets. */
  #maxFinished = 0;

  update(offsets: ShareOffsets, now: number): void {
    const { start, lag, end } = offsets;
    const previous = this.#previous ?? offsets;
    // While messages arrive faster than the group finishes them, the lag does not fall.
    const hasFinishedMore = start > previous.start && end - lag > this.#maxFinished;
    if (lag < previous.lag || hasFinishedMore) this.acknowledgedAt = now;
    const isReset = start < previous.start;
    this.#maxFinished = Math.max(isReset ? 0 : this.#maxFinished, end - lag);
    this.#previous = offsets;
  }
}
