/**
 * Limits the work that the analysis of one file may cause, including the work in the files that it refers to.
 */

/** A step resolves one expression or handles one value. */
export const maxStepsPerFile = 1_000_000;
/** Keeps a long chain of declarations from overflowing the call stack. */
const maxDepth = 200;

export class WorkBudget {
  readonly #maxSteps: number;
  #steps = 0;
  #depth = 0;
  #cutoffs = 0;

  constructor(maxSteps = maxStepsPerFile) {
    this.#maxSteps = maxSteps;
  }

  get steps(): number {
    return this.#steps;
  }

  get isExhausted(): boolean {
    return this.#steps >= this.#maxSteps;
  }

  /**
   * The number of times that work was skipped because of a limit. If it is not 0, names may be missing from
   * the result.
   */
  get cutoffs(): number {
    return this.#cutoffs;
  }

  /**
   * Uses up the given number of steps. If no steps are left, records that work was skipped and returns false.
   */
  spend(steps = 1): boolean {
    if (this.isExhausted) {
      this.recordCutoff();
      return false;
    }
    this.#steps += steps;
    return true;
  }

  /**
   * Runs `work` as one level of a recursion. If the step limit or the depth limit is reached, skips `work`
   * and returns undefined.
   */
  descend<T>(work: () => T): T | undefined {
    if (this.#depth >= maxDepth) {
      this.recordCutoff();
      return undefined;
    }
    if (!this.spend()) return undefined;
    this.#depth += 1;
    const result = work();
    this.#depth -= 1;
    return result;
  }

  /** Records that work was dropped because of a limit. */
  recordCutoff(): void {
    this.#cutoffs += 1;
  }
}
