/** Learns how long a group normally takes to commit. */
import { maxBatchMs, type Wait } from './partitionHistory.ts';

/** The number of recent commits from which the interval is learned. */
const maxCommits = 8;
/** Covers the default of `auto.commit.interval.ms`. */
const maxPromptWaitMs = 6_000;

export class CommitInterval {
  /** True after two commits in one partition, which enclose a complete interval. */
  isKnown = false;
  /** The longest wait that each of the latest commits has ended, oldest first. */
  readonly #commits: { readonly at: number; waitedMs: number }[] = [];

  /** A lower bound, because polls miss the start and the end of a wait. */
  get durationMs(): number {
    return Math.max(0, ...this.#commits.map(({ waitedMs }) => waitedMs));
  }

  /**
   * The longest duration that two separate waits have reached. A single long wait can be a stall. It is zero
   * after two prompt commits, because the long waits were then pauses, for example at a breakpoint.
   */
  get repeatedDurationMs(): number {
    if (this.#commits.slice(-2).every(({ waitedMs }) => waitedMs <= maxPromptWaitMs)) return 0;
    return this.#commits.map(({ waitedMs }) => waitedMs).sort((a, b) => b - a)[1] ?? 0;
  }

  /** Records a wait that a commit of the same consumer has ended. */
  add(wait: Wait, at: number): void {
    const { since, queuedMs = 0, messageAgeMs = 0, wasRetried } = wait;
    const ownedMs = wait.ownedMs - queuedMs;
    if (wasRetried || ownedMs > maxBatchMs) return;
    // The first wait has started before the first poll.
    const usesTimestamp = this.#commits.length === 0 && messageAgeMs <= maxBatchMs;
    const waitedMs = usesTimestamp ? Math.max(ownedMs, messageAgeMs) : ownedMs;
    const latest = this.#commits.at(-1);
    // Overlapping waits in several partitions belong to one interval.
    if (latest !== undefined && (latest.at === at || since < latest.at))
      latest.waitedMs = Math.max(latest.waitedMs, waitedMs);
    else if (this.#commits.push({ at, waitedMs }) > maxCommits) this.#commits.shift();
  }
}
