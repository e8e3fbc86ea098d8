/** The latest commits of one group in one partition, and the connections that sent them. */

/** Consecutive commits of one connection. */
interface CommitRun {
  /** Undefined for an offset that was read or reset. */
  readonly connectionId: number | undefined;
  readonly firstAt: number;
  lastAt: number;
  /** The latest offset. Undefined if the group had none. */
  offset: number | undefined;
}

const maxRuns = 3;
const maxCommitAgeMs = 30_000;

export class CommitHistory {
  /** Oldest first. */
  readonly #runs: CommitRun[] = [];

  get isEmpty(): boolean {
    return this.#runs.length === 0;
  }

  add(offset: number | undefined, at: number, connectionId?: number): void {
    const latest = this.#runs.at(-1);
    if (connectionId !== undefined && latest?.connectionId === connectionId) {
      latest.offset = offset;
      latest.lastAt = at;
    } else if (this.#runs.push({ connectionId, firstAt: at, lastAt: at, offset }) > maxRuns) {
      this.#runs.shift();
    }
  }

  /** Returns the offset that was committed at the given time, if it is known. */
  findOffsetAt(at: number): number | undefined {
    const run = this.#runs.findLast(({ firstAt }) => firstAt <= at);
    return run !== undefined && run.lastAt <= at ? run.offset : undefined;
  }

  /** Returns true if two connections commit in turn. After a restart, the earlier one does not return. */
  hasSeveralCommitters(now: number): boolean {
    const [first, second, third] = this.#runs;
    if (first?.connectionId === undefined || second?.connectionId === undefined) return false;
    return first.connectionId === third?.connectionId && now - second.lastAt <= maxCommitAgeMs;
  }
}
