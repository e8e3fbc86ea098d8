/** Skips the polls that cannot change the graph of Flow. */
import { isDeepStrictEqual } from 'node:util';
import { hasElapsed } from '../../../base/time/clock.ts';
import type { ClusterSnapshot, PolledGroup } from '../../../services/clusters/live/clusterSnapshot.ts';

interface FlowPoll {
  readonly snapshot: ClusterSnapshot;
  readonly pollCount: number;
  /** The publishers and readers. */
  readonly clients: unknown;
}

/** Flow shows a time lag in seconds below this value, and in steps of at least 6 s above it. */
const maxSecondsLagMs = 100_000;
const maxSkipMs = 5_000;

export class SnapshotFilter {
  #latest: FlowPoll | undefined;
  #accepted: FlowPoll | undefined;
  #isExpired = false;

  /** Returns the last snapshot that requires a new graph. */
  select(poll: FlowPoll): ClusterSnapshot | undefined {
    if (poll.snapshot !== this.#latest?.snapshot && !this.#canSkip(poll)) {
      this.#accepted = poll;
      this.#isExpired = false;
    }
    this.#latest = poll;
    return this.#accepted?.snapshot;
  }

  /** Makes the next snapshot count as a change. */
  expire(): void {
    this.#isExpired = true;
  }

  #canSkip({ snapshot, pollCount, clients }: FlowPoll): boolean {
    const accepted = this.#accepted;
    // A snapshot without a poll reports another change, for example of the focus.
    if (accepted === undefined || pollCount === this.#latest?.pollCount) return false;
    const { at, groups } = snapshot;
    if (groups !== accepted.snapshot.groups || groups.some(showsSeconds)) return false;
    if (this.#isExpired || hasElapsed(maxSkipMs, accepted.snapshot.at, at)) return false;
    return isDeepStrictEqual([snapshot, clients], [{ ...accepted.snapshot, at }, accepted.clients]);
  }
}

function showsSeconds({ progress }: PolledGroup): boolean {
  return (
    progress?.partitions.some(({ oldestAgeMs }) => oldestAgeMs && oldestAgeMs < maxSecondsLagMs) === true
  );
}
