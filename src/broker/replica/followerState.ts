/**
 * What a leader knows of one follower: how far it has come, and when it was last level (Kafka's
 * ReplicaState). Times are lived time.
 */

export class FollowerState {
  readonly replica: number;
  /** -1 until the first fetch of this leadership. */
  logEndOffset = -1;
  logStartOffset = -1;
  /** Of the start that has said so. */
  brokerEpoch = -1;
  /**
   * -1 for never, as in the next one: with other numbers than small whole ones each would be an object of its
   * own.
   */
  #lastCaughtUpMs: number;
  #lastFetchMs: number;
  #leaderEndAtLastFetch = -1;

  /** @param inSync a member of the ISR counts as caught up when a leadership begins, others as never */
  constructor(replica: number, now: number, inSync: boolean) {
    this.replica = replica;
    this.#lastCaughtUpMs = inSync ? now : -1;
    this.#lastFetchMs = inSync ? now : -1;
  }

  /**
   * A fetch from `offset`: everything before it is on the follower. It is level when it asks for what the
   * leader ends with now, or for what the leader ended with at its fetch before (it was level then).
   */
  recordFetch(offset: number, logStartOffset: number, leaderEnd: number, now: number): void {
    if (offset >= leaderEnd) this.#lastCaughtUpMs = Math.max(this.#lastCaughtUpMs, now);
    else if (offset >= this.#leaderEndAtLastFetch) {
      this.#lastCaughtUpMs = Math.max(this.#lastCaughtUpMs, this.#lastFetchMs);
    }
    this.logEndOffset = offset;
    this.logStartOffset = logStartOffset;
    this.#leaderEndAtLastFetch = leaderEnd;
    this.#lastFetchMs = now;
  }

  /**
   * It had everything at its latest fetch, whether or not that named the partition (sessions leave out what
   * stays).
   */
  markCaughtUpAt(lastFetchMs: number): void {
    this.#lastCaughtUpMs = Math.max(this.#lastCaughtUpMs, lastFetchMs);
  }

  isCaughtUp(leaderEnd: number, host: { lived(): number; readonly replicaLagTimeMaxMs: number }): boolean {
    if (this.logEndOffset === leaderEnd) return true;
    return this.#lastCaughtUpMs >= 0 && host.lived() - this.#lastCaughtUpMs <= host.replicaLagTimeMaxMs;
  }
}
