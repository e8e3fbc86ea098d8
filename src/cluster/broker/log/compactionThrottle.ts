/**
 * Allows only one pending write of a compaction, for all brokers together. Such a write takes several
 * flushes, and each response waits for all earlier writes.
 */
import type { WriteProgress } from './writeProgress.ts';

export class CompactionThrottle {
  readonly #progress: WriteProgress;
  /** The position of the last compaction's write in the queue. */
  #position = 0;
  /** The highest number of steps that a round has waited. */
  #longestWait = 0;

  constructor(progress: WriteProgress) {
    this.#progress = progress;
  }

  /**
   * Yields until the caller may write. The longest wait ends first, so a busy broker cannot starve another.
   * There is no list of callers, because a round can be abandoned at any step.
   * @param isUrgent ends the wait
   */
  *wait(isUrgent: () => boolean): Generator<void, void, void> {
    let stepCount = 0;
    while (this.#progress.writtenCount < this.#position || stepCount < this.#longestWait) {
      if (isUrgent()) break;
      stepCount += 1;
      this.#longestWait = Math.max(this.#longestWait, stepCount);
      yield;
    }
    this.#longestWait = 0;
  }

  /** Call it after a write is queued, in the step in which `wait` has returned. */
  recordWrite(): void {
    this.#position = this.#progress.operationCount;
  }
}
