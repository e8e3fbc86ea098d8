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

  /** The number of times that a limit dropped work. If it is not 0, names may be missing from the result. */
  get cutoffs(): number {
    return this.#cutoffs;
  }

  /** Returns false, and counts a cutoff, if no steps are left. */
  spend(steps = 1): boolean {
    if (this.isExhausted) {
      this.recordCutoff();
      return false;
    }
    this.#steps += steps;
    return true;
  }

  /**
   * Runs one level of a recursion. Returns undefined without running it if the steps or the depth are used
   * up.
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
