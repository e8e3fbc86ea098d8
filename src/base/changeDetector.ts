/** Lets a view skip its work while its input stays the same. */
import { isDeepStrictEqual } from 'node:util';

export class ChangeDetector {
  #previous: readonly unknown[] | undefined;

  /**
   * Stores the inputs, and returns true if they differ from the previous ones. They must be immutable. A part
   * that has kept its identity is not traversed.
   */
  update(inputs: readonly unknown[]): boolean {
    const hasChanged = !isDeepStrictEqual(inputs, this.#previous);
    this.#previous = inputs;
    return hasChanged;
  }

  /** Makes the next update report a change. */
  reset(): void {
    this.#previous = undefined;
  }
}
