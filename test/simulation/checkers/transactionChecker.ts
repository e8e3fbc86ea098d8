/**
 * A transaction is whole or absent: what was committed is in every partition, once, and all else in none. One
 * whose end nobody was told may be either, and is the same everywhere. The offset that was committed last is
 * the last transaction's.
 */
import { type ClusterEye, committedIn } from './clusterEye.ts';
import { type TransactionLedger, transactionIn } from './transactionLedger.ts';
import { check } from './violation.ts';

export class TransactionChecker {
  readonly #eye: ClusterEye;
  readonly #ledger: TransactionLedger;
  readonly #topic: string;
  readonly #partitions: number;
  readonly #transactions: number[] = [];

  constructor(eye: ClusterEye, ledger: TransactionLedger, topic: string, partitions: number) {
    this.#eye = eye;
    this.#ledger = ledger;
    this.#topic = topic;
    this.#partitions = partitions;
  }

  get committed(): number {
    return this.#transactions.filter((each) => this.#ledger.fateOf(each) === 'committed').length;
  }

  /**
   * The transaction writes a record to every partition of the topic, and its own number as the group's
   * offset.
   */
  begins(transaction: number): void {
    this.#transactions.push(transaction);
  }

  endsWell(committedOffset: number): void {
    const all = Array.from({ length: this.#partitions }, (_, partition) => this.#committedIn(partition));
    all.forEach((found, partition) => {
      const where = `${this.#topic}-${partition}`;
      check(new Set(found).size === found.length, `${where} has a transaction twice`);
      for (const transaction of this.#transactions) {
        const fate = this.#ledger.fateOf(transaction);
        const isThere = found.includes(transaction);
        const isDue = fate === 'committing' ? all[0]?.includes(transaction) : fate === 'committed';
        check(
          isThere === isDue,
          `transaction ${transaction}, ${fate}, is ${isThere ? '' : 'not '}in ${where}`,
        );
      }
    });
    const last = all[0]?.at(-1) ?? -1;
    check(
      committedOffset === last,
      `the group's offset is ${committedOffset}, and the last transaction ${last}`,
    );
  }

  #committedIn(partition: number): readonly number[] {
    const leader = this.#eye.registration(this.#topic, partition)?.leader ?? -1;
    const log = this.#eye.log(leader, this.#topic, partition);
    return log === undefined
      ? []
      : committedIn(this.#eye.bytesBefore(log, log.logEndOffset)).map(transactionIn);
  }
}
