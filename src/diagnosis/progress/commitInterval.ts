/** Learns how long a group normally takes to commit, on a cluster that reports only offsets. */
import type { Wait } from './partitionHistory.ts';

const maxCommits = 8;
/** The default of `max.poll.interval.ms`. A longer wait was a stall. */
const maxIntervalMs = 5 * 60_000;

export class CommitInterval {
  /** True after two commits in one partition, which enclose a complete interval. */
  isKnown = false;
  /** The longest wait that each of the latest commits has ended, oldest first. */
  readonly #commits: { readonly at: number; waitedMs: number }[] = [];

  /** A lower bound, because polls miss the start and the end of a wait. */
  get durationMs(): number {
    return Math.max(0, ...this.#commits.map(({ waitedMs }) => waitedMs));
  }

  /** Records a wait that a commit of the same consumer has ended. */
  add({ ownedMs, messageAgeMs = 0 }: Wait, at: number): void {
    if (ownedMs > maxIntervalMs) return;
    // The first wait has started before the first poll.
    const usesTimestamp = this.#commits.length === 0 && messageAgeMs <= maxIntervalMs;
    const waitedMs = usesTimestamp ? Math.max(ownedMs, messageAgeMs) : ownedMs;
    const latest = this.#commits.at(-1);
    if (latest?.at === at) latest.waitedMs = Math.max(latest.waitedMs, waitedMs);
    else if (this.#commits.push({ at, waitedMs }) > maxCommits) this.#commits.shift();
  }
}
