/** Counts the records that a filter could not evaluate, by reason. */
import type { EvaluationFailure, UnevaluatedRecords } from './messagesProtocol.ts';

const maxShownReasons = 3;
/** A reason can contain data of its message, so the number of distinct reasons has no natural limit. */
const maxCountedReasons = 1_000;

export class UnevaluatedTally {
  readonly #byReason = new Map<string, { readonly reason: EvaluationFailure; count: number }>();
  #count = 0;

  add(reason: EvaluationFailure): void {
    this.#count++;
    const entry = this.#byReason.get(reason.reason);
    if (entry !== undefined) entry.count++;
    else if (this.#byReason.size < maxCountedReasons) this.#byReason.set(reason.reason, { reason, count: 1 });
  }

  /** @param only true if the list shows only these records */
  summarize(only: boolean): UnevaluatedRecords | null {
    if (this.#count === 0 && !only) return null;
    const mostCommon = [...this.#byReason.values()].toSorted((a, b) => b.count - a.count);
    const reasons = mostCommon.slice(0, maxShownReasons).map(({ reason }) => reason);
    return { count: this.#count, reasons, only };
  }
}
