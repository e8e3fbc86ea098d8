/**
 * What became of every transaction, as far as clients know. Whoever reads committed messages or committed
 * offsets is shown nothing of one that nobody has asked to commit: it is open, or aborted.
 */
import type { DecodedRecord } from '../../../src/protocol/records.ts';
import { textOf } from './clusterEye.ts';
import { check } from './violation.ts';

/** `committing`: it was asked to commit, and may or may not have. */
export type Fate = 'open' | 'committing' | 'committed' | 'aborted';

export class TransactionLedger {
  readonly #fates: Fate[] = [];

  /** @returns the number that its records have as their key, and its offsets as their metadata */
  begins(): number {
    return this.#fates.push('open') - 1;
  }

  /** Somebody is about to ask for its end. Once that was a commit, it may come true. */
  ends(transaction: number, isCommit: boolean): void {
    if (this.fateOf(transaction) === 'open') this.#fates[transaction] = isCommit ? 'committing' : 'aborted';
  }

  committed(transaction: number): void {
    this.#fates[transaction] = 'committed';
  }

  fateOf(transaction: number): Fate | undefined {
    return this.#fates[transaction];
  }

  /** A reader of what is committed was shown something of it. */
  shown(transaction: number, what: string): void {
    const fate = this.fateOf(transaction);
    check(
      fate === 'committing' || fate === 'committed',
      `${what} is visible as committed, but transaction ${transaction} is ${fate}`,
    );
  }
}

/** The transaction that a record was written in. */
export function transactionIn({ key }: DecodedRecord): number {
  return Number(textOf(key));
}
