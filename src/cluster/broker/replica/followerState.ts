/**
 * The leader's view of one follower: its offsets and when it was last caught up (Kafka's ReplicaState). Times
 * use `Timers.activeMs`, not the wall clock.
 */

export class FollowerState {
  readonly replica: number;
  /** -1 until the first fetch from the current leader. */
  logEndOffset = -1;
  logStartOffset = -1;
  /** The broker epoch of the follower's last fetch. */
  brokerEpoch = -1;
  /**
   * This field and `#lastFetchMs` use -1 for "never". With -Infinity, V8 would allocate a heap object for the
   * value, because it is not a small integer.
   */
  #lastCaughtUpMs: number;
  #lastFetchMs: number;
  #leaderEndAtLastFetch = -1;

  /** @param inSync true for a member of the ISR, which counts as caught up when a leadership starts */
  constructor(replica: number, now: number, inSync: boolean) {
    this.replica = replica;
    this.#lastCaughtUpMs = inSync ? now : -1;
    this.#lastFetchMs = inSync ? now : -1;
  }

  /**
   * Records a fetch, which acknowledges all records before `offset`. If `offset` has reached the leader's log
   * end, the follower is caught up now. If it has only reached the log end that the leader had at the
   * previous fetch, the follower counts as caught up at the time of that fetch.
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
   * Records that the follower was caught up at its last fetch. This is needed because an incremental fetch
   * omits unchanged partitions, so `recordFetch` is not called for them.
   */
  markCaughtUpAt(lastFetchMs: number): void {
    this.#lastCaughtUpMs = Math.max(this.#lastCaughtUpMs, lastFetchMs);
  }

  isCaughtUp(leaderEnd: number, host: { activeMs(): number; readonly replicaLagTimeMaxMs: number }): boolean {
    if (this.logEndOffset === leaderEnd) return true;
    return this.#lastCaughtUpMs >= 0 && host.activeMs() - this.#lastCaughtUpMs <= host.replicaLagTimeMaxMs;
  }
}
