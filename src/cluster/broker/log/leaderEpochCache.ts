/**
 * Maps each leader epoch to its start offset in one replica's log (KIP-101). Followers and consumers use it
 * to detect divergence. An epoch may be added only if this log has received records of that epoch, or has
 * reached the offset at which it started.
 */
import { assert } from '../assert.ts';

export interface EpochEntry {
  readonly epoch: number;
  readonly startOffset: number;
}

interface EpochEndOffset {
  /** -1 when undefined. */
  readonly epoch: number;
  /** Exclusive; -1 when undefined. */
  readonly endOffset: number;
}

const undefinedEnd: EpochEndOffset = { epoch: -1, endOffset: -1 };

export class LeaderEpochCache {
  /** Sorted by epoch and by offset. The array is never mutated, so all empty caches can share one. */
  #entries: readonly EpochEntry[];
  readonly #onChange: (() => void) | undefined;

  /** @param onChange called after every change to the entries */
  constructor(entries: readonly EpochEntry[] = noEntries, onChange?: () => void) {
    this.#entries = entries;
    this.#onChange = onChange;
  }

  get entries(): readonly EpochEntry[] {
    return this.#entries;
  }

  /** The latest epoch, or undefined if the cache is empty. */
  get latestEpoch(): number | undefined {
    return this.#entries.at(-1)?.epoch;
  }

  /**
   * Records that `epoch` starts at `startOffset`. Removes existing entries with the same or a higher epoch or
   * offset, because they conflict with the new entry.
   */
  assign(epoch: number, startOffset: number): void {
    assert(epoch >= 0 && startOffset >= 0, `Leader epoch ${epoch} at offset ${startOffset}`);
    const latest = this.#entries.at(-1);
    if (latest !== undefined && latest.epoch === epoch && startOffset >= latest.startOffset) return;
    const conflict = this.#entries.findIndex(
      (entry) => entry.epoch >= epoch || entry.startOffset >= startOffset,
    );
    const retained = conflict === -1 ? this.#entries : this.#entries.slice(0, conflict);
    // `concat` allocates the exact size, unlike push or spread. Most logs only ever have one epoch.
    this.#entries = retained.concat({ epoch, startOffset });
    this.#onChange?.();
  }

  /**
   * Returns the largest epoch that is not above `epoch`, with its end offset (KIP-279). An epoch ends where
   * the next epoch starts, and the latest epoch ends at `logEndOffset`. If `epoch` is older than all entries,
   * it ends where the first entry starts. If it is newer than all entries, the result is (-1, -1).
   */
  endOffsetFor(epoch: number, logEndOffset: number): EpochEndOffset {
    if (epoch === -1) return undefinedEnd;
    if (epoch === this.latestEpoch) return { epoch, endOffset: logEndOffset };
    const next = this.#entries.findIndex((entry) => entry.epoch > epoch);
    const higher = this.#entries[next];
    if (higher === undefined) return undefinedEnd;
    const floor = this.#entries[next - 1];
    return { epoch: floor?.epoch ?? epoch, endOffset: higher.startOffset };
  }

  /** Returns true if one epoch ends and another starts at `offset`. */
  changesAt(offset: number): boolean {
    return this.#entries.findIndex(({ startOffset }) => startOffset === offset) > 0;
  }

  /** Returns the epoch that contains `offset`, or undefined before the first entry. */
  epochForOffset(offset: number): number | undefined {
    return this.#entries.findLast((entry) => entry.startOffset <= offset)?.epoch;
  }

  /** Removes the epochs that start at or after `endOffset`. */
  truncateFromEnd(endOffset: number): void {
    const first = this.#entries.findIndex((entry) => entry.startOffset >= endOffset);
    if (first === -1) return;
    this.#entries = this.#entries.slice(0, first);
    this.#onChange?.();
  }

  /**
   * Removes the epochs that ended before `startOffset`. The first remaining epoch then starts at
   * `startOffset`.
   */
  truncateFromStart(startOffset: number): void {
    const current = this.#entries.findLast((entry) => entry.startOffset <= startOffset);
    if (current === undefined || (current === this.#entries[0] && current.startOffset === startOffset))
      return;
    const retained = this.#entries.filter((entry) => entry.startOffset > startOffset);
    this.#entries = [{ epoch: current.epoch, startOffset }, ...retained];
    this.#onChange?.();
  }

  clear(): void {
    if (this.#entries.length === 0) return;
    this.#entries = noEntries;
    this.#onChange?.();
  }
}

const noEntries: readonly EpochEntry[] = [];
