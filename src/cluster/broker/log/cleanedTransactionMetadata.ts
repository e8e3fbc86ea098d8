/**
 * Tracks transactions while the cleaner scans a log in order, like Kafka's class of the same name. The
 * cleaner uses it to remove aborted records. It removes a transaction marker only after all records of that
 * transaction have been removed.
 */
import { readEndTransactionMarker } from '../../../formats/protocol/controlRecords.ts';
import {
  isControl,
  isTransactional,
  readLastOffset,
  readProducerId,
  readRecordCount,
} from '../../../formats/protocol/recordBatch.ts';
import type { AbortedTransaction } from './abortedTransactions.ts';

interface OpenAbort {
  readonly transaction: AbortedTransaction;
  hasBatches: boolean;
}

export class CleanedTransactionMetadata {
  /**
   * The aborted transactions that still had batches in the log before their abort marker. They must stay in
   * the index of aborted transactions.
   */
  readonly retainedAborts = new Set<AbortedTransaction>();
  /** Sorted by first offset. */
  readonly #aborts: readonly AbortedTransaction[];
  #nextAbort = 0;
  readonly #openAborts = new Map<number, OpenAbort>();
  /** The IDs of producers with batches in a transaction that commits later in the log. */
  readonly #openCommits = new Set<number>();

  /** @param aborts the aborted transactions that overlap the scanned range */
  constructor(aborts: readonly AbortedTransaction[]) {
    this.#aborts = [...aborts].sort((a, b) => a.firstOffset - b.firstOffset);
  }

  /**
   * Processes the next batch. Returns true if it can be discarded: aborted records, or the marker of an empty
   * transaction.
   */
  onBatchRead(batch: Buffer): boolean {
    const offset = readLastOffset(batch, 0);
    const producerId = readProducerId(batch, 0);
    this.#openUpTo(offset);
    this.#closeBefore(offset, producerId);
    if (isControl(batch, 0)) return this.#onMarkerRead(batch, producerId);
    if (!isTransactional(batch, 0)) return false;
    const abort = this.#openAborts.get(producerId);
    if (abort !== undefined) abort.hasBatches = true;
    else this.#openCommits.add(producerId);
    return abort !== undefined;
  }

  #onMarkerRead(batch: Buffer, producerId: number): boolean {
    if (readRecordCount(batch, 0) === 0) return true;
    switch (readEndTransactionMarker(batch, 0)?.type) {
      case 'abort': {
        const abort = this.#openAborts.get(producerId);
        this.#openAborts.delete(producerId);
        if (abort?.hasBatches !== true) return true;
        this.retainedAborts.add(abort.transaction);
        return false;
      }
      case 'commit':
        return !this.#openCommits.delete(producerId);
      case undefined:
        return false;
    }
  }

  #openUpTo(offset: number): void {
    for (;;) {
      const transaction = this.#aborts[this.#nextAbort];
      if (transaction === undefined || transaction.firstOffset > offset) return;
      this.#nextAbort += 1;
      this.#openAborts.set(transaction.producerId, { transaction, hasBatches: false });
    }
  }

  /**
   * Ends an aborted transaction whose marker the scan has missed. Retention can delete a segment during
   * the round, and damage can destroy a marker. The producer's later records must not count as aborted.
   */
  #closeBefore(offset: number, producerId: number): void {
    const abort = this.#openAborts.get(producerId);
    if (abort !== undefined && abort.transaction.lastOffset < offset) this.#openAborts.delete(producerId);
  }
}
