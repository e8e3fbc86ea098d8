/**
 * Tracks the followers' progress from their fetches: the offset that a majority has reached, which followers
 * are alive, and the preferred successors. It ignores epochs, because the leader records only fetches that
 * match its log.
 */
import { majoritySize } from './votes.ts';

/** Unknown values are -1. Times are in milliseconds. */
export interface VoterState {
  readonly replicaId: number;
  readonly logEndOffset: number;
  readonly lastFetchTimestamp: number;
  /** The latest time at which the follower is known to have been caught up with the leader. */
  readonly lastCaughtUpTimestamp: number;
}

interface FollowerProgress {
  logEndOffset: number;
  lastFetchTimestamp: number;
  lastCaughtUpTimestamp: number;
  /** The leader's log end offset at the time of the last fetch. */
  leaderEndOffset: number;
  /**
   * True if the follower has fetched since these flags were last reset. They are reset each time a majority
   * has fetched.
   */
  hasFetched: boolean;
}

export class ReplicaProgress {
  readonly #followers: ReadonlyMap<number, FollowerProgress>;

  constructor(followerIds: readonly number[]) {
    this.#followers = new Map(
      followerIds.map((id) => [
        id,
        {
          logEndOffset: -1,
          lastFetchTimestamp: -1,
          lastCaughtUpTimestamp: -1,
          leaderEndOffset: -1,
          hasFetched: false,
        },
      ]),
    );
  }

  /**
   * Records a fetch, which acknowledges all records before `fetchOffset`. Returns true if a majority of
   * voters has fetched since the last time it returned true.
   */
  recordFetch(replicaId: number, fetchOffset: number, leaderEndOffset: number, now: number): boolean {
    const follower = this.#followers.get(replicaId);
    if (follower === undefined) return false;
    if (fetchOffset >= leaderEndOffset) {
      follower.lastCaughtUpTimestamp = Math.max(follower.lastCaughtUpTimestamp, now);
    } else if (follower.leaderEndOffset > 0 && fetchOffset >= follower.leaderEndOffset) {
      follower.lastCaughtUpTimestamp = Math.max(follower.lastCaughtUpTimestamp, follower.lastFetchTimestamp);
    }
    follower.leaderEndOffset = leaderEndOffset;
    follower.lastFetchTimestamp = Math.max(follower.lastFetchTimestamp, now);
    follower.logEndOffset = fetchOffset;
    return this.recordContact(replicaId);
  }

  /** Records any request from a follower. The result is the same as for `recordFetch`. */
  recordContact(replicaId: number): boolean {
    const follower = this.#followers.get(replicaId);
    if (follower === undefined) return false;
    follower.hasFetched = true;
    return this.#resetIfMajority();
  }

  /**
   * Returns the largest offset that a majority, including the leader, has reached. Returns -1 until a
   * majority has fetched.
   */
  majorityEndOffset(leaderEndOffset: number): number {
    const endOffsets = [
      leaderEndOffset,
      ...[...this.#followers.values()].map((progress) => progress.logEndOffset),
    ];
    endOffsets.sort((a, b) => b - a);
    return endOffsets[majoritySize(endOffsets.length) - 1] ?? -1;
  }

  /** Returns the followers that have not fetched since `timestamp`. */
  idleSince(timestamp: number): readonly number[] {
    return [...this.#followers]
      .filter(([, progress]) => progress.lastFetchTimestamp < timestamp)
      .map(([id]) => id);
  }

  /** Returns the followers, longest log first. */
  successors(): readonly number[] {
    const byEnd = [...this.#followers].sort(([, a], [, b]) => b.logEndOffset - a.logEndOffset);
    return byEnd.map(([id]) => id);
  }

  state(replicaId: number): VoterState {
    const { logEndOffset, lastFetchTimestamp, lastCaughtUpTimestamp } =
      this.#followers.get(replicaId) ?? unknownProgress;
    return { replicaId, logEndOffset, lastFetchTimestamp, lastCaughtUpTimestamp };
  }

  #resetIfMajority(): boolean {
    const followers = [...this.#followers.values()];
    const fetchedCount = followers.filter((progress) => progress.hasFetched).length;
    // The leader counts toward the majority.
    if (fetchedCount < majoritySize(followers.length + 1) - 1) return false;
    for (const follower of followers) follower.hasFetched = false;
    return true;
  }
}
const unknownProgress = { logEndOffset: -1, lastFetchTimestamp: -1, lastCaughtUpTimestamp: -1 };
