/**
 * The index of a log's aborted transactions, which read_committed consumers must skip (Kafka's
 * TransactionIndex). Open transactions are tracked in `producerState.ts`.
 */
import { partitionPoint } from '../../../base/collections/partitionPoint.ts';

export interface AbortedTransaction {
  readonly producerId: number;
  readonly firstOffset: number;
  /** Offset of the abort marker. */
  readonly lastOffset: number;
  /** The last stable offset immediately after the abort. */
  readonly lastStableOffset: number;
}

export class AbortedTransactions {
  /** Sorted by the offset of the abort marker. */
  #transactions: AbortedTransaction[] = [];

  add(transaction: AbortedTransaction): void {
    this.#transactions.push(transaction);
  }

  /** Returns the transactions that overlap [fetchOffset, upperBound), in marker order. */
  overlapping(fetchOffset: number, upperBound: number): readonly AbortedTransaction[] {
    const overlapping: AbortedTransaction[] = [];
    for (
      let index = this.#findFirstEndingAtOrAfter(fetchOffset);
      index < this.#transactions.length;
      index++
    ) {
      const transaction = this.#transactions[index];
      if (transaction === undefined) break;
      if (transaction.firstOffset < upperBound) overlapping.push(transaction);
      // All later transactions started at or after `upperBound`.
      if (transaction.lastStableOffset >= upperBound) break;
    }
    return overlapping;
  }

  /** Removes the transactions that ended before the log start offset. */
  removeBefore(logStartOffset: number): void {
    this.#transactions.splice(0, this.#findFirstEndingAtOrAfter(logStartOffset));
  }

  /** Removes the transactions that ended in [from, to), except for `retained`. Called after compaction. */
  retain(from: number, to: number, retained: ReadonlySet<AbortedTransaction>): void {
    this.#transactions = this.#transactions.filter(
      (transaction) =>
        transaction.lastOffset < from || transaction.lastOffset >= to || retained.has(transaction),
    );
  }

  clear(): void {
    this.#transactions = [];
  }

  #findFirstEndingAtOrAfter(offset: number): number {
    return partitionPoint(this.#transactions, ({ lastOffset }) => lastOffset < offset);
  }
}
