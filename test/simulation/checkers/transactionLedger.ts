/**
 * Tracks the status of every transaction as the clients know it. The messages and offsets of an open or
 * aborted transaction must never be visible as committed.
 */
import type { DecodedRecord } from '../../../src/formats/protocol/records.ts';
import { decodeText } from './clusterInspector.ts';
import { check } from './safetyViolation.ts';

/** `committing` means that a commit was requested and its outcome is unknown. */
export type TransactionStatus = 'open' | 'committing' | 'committed' | 'aborted';

export class TransactionLedger {
  readonly #statuses: TransactionStatus[] = [];

  /**
   * Starts a transaction and returns its number, which is the key of its records and the metadata of its
   * offsets.
   */
  begin(): number {
    return this.#statuses.push('open') - 1;
  }

  /**
   * Records that an EndTxn request is about to be sent. A requested commit can take effect at any later time.
   */
  onEndRequested(transaction: number, isCommit: boolean): void {
    if (this.getStatus(transaction) === 'open')
      this.#statuses[transaction] = isCommit ? 'committing' : 'aborted';
  }

  onCommitted(transaction: number): void {
    this.#statuses[transaction] = 'committed';
  }

  getStatus(transaction: number): TransactionStatus | undefined {
    return this.#statuses[transaction];
  }

  /** Checks that a `read_committed` client was allowed to see data of this transaction. */
  checkVisible(transaction: number, description: string): void {
    const status = this.getStatus(transaction);
    check(
      status === 'committing' || status === 'committed',
      `${description} is visible as committed, but transaction ${transaction} is ${status}`,
    );
  }
}

/** Returns the number of the transaction that wrote a record. */
export function readTransactionNumber({ key }: DecodedRecord): number {
  return Number(decodeText(key));
}
