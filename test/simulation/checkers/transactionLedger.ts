/**
 * What became of every transaction, as far as clients know. Whoever reads committed messages or committed
 * offsets is shown nothing of one that nobody has asked to commit: it is open, or aborted.
 */
import type { DecodedRecord } from '../../../src/protocol/records.ts';
import { decodeText } from './clusterEye.ts';
import { check } from './violation.ts';

/** `committing`: it was asked to commit, and may or may not have. */
export type TransactionStatus = 'open' | 'committing' | 'committed' | 'aborted';

export class TransactionLedger {
  readonly #statuses: TransactionStatus[] = [];

  /** @returns the number that its records have as their key, and its offsets as their metadata */
  begin(): number {
    return this.#statuses.push('open') - 1;
  }

  /** Somebody is about to ask for its end. Once that was a commit, it may come true. */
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

  /** A reader of what is committed was shown something of it. */
  checkVisible(transaction: number, description: string): void {
    const status = this.getStatus(transaction);
    check(
      status === 'committing' || status === 'committed',
      `${description} is visible as committed, but transaction ${transaction} is ${status}`,
    );
  }
}

/** The transaction that a record was written in. */
export function readTransactionNumber({ key }: DecodedRecord): number {
  return Number(decodeText(key));
}
