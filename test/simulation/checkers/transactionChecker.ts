/**
 * Checks that transactions are atomic. A committed transaction appears once in every partition, and any other
 * in none. If the outcome is unknown to the client, all partitions must agree. The group's committed offset
 * must be that of the last committed transaction.
 */
import { type ClusterInspector, committedRecords } from './clusterInspector.ts';
import { check } from './safetyViolation.ts';
import { readTransactionNumber, type TransactionLedger } from './transactionLedger.ts';

export class TransactionChecker {
  readonly #inspector: ClusterInspector;
  readonly #ledger: TransactionLedger;
  readonly #topic: string;
  readonly #partitions: number;
  readonly #transactions: number[] = [];

  constructor(inspector: ClusterInspector, ledger: TransactionLedger, topic: string, partitions: number) {
    this.#inspector = inspector;
    this.#ledger = ledger;
    this.#topic = topic;
    this.#partitions = partitions;
  }

  get committed(): number {
    return this.#transactions.filter((transaction) => this.#ledger.getStatus(transaction) === 'committed')
      .length;
  }

  /**
   * Registers a transaction. It writes a record to every partition of the topic, and commits its own number
   * as the group's offset.
   */
  onBegin(transaction: number): void {
    this.#transactions.push(transaction);
  }

  checkFinalState(committedOffset: number): void {
    const visibleByPartition = Array.from({ length: this.#partitions }, (_, partition) =>
      this.#readCommitted(partition),
    );
    visibleByPartition.forEach((visible, partition) => {
      const partitionName = `${this.#topic}-${partition}`;
      check(new Set(visible).size === visible.length, `${partitionName} has a transaction twice`);
      for (const transaction of this.#transactions) {
        const status = this.#ledger.getStatus(transaction);
        const isPresent = visible.includes(transaction);
        const isExpected =
          status === 'committing' ? visibleByPartition[0]?.includes(transaction) : status === 'committed';
        check(
          isPresent === isExpected,
          `transaction ${transaction}, ${status}, is ${isPresent ? '' : 'not '}in ${partitionName}`,
        );
      }
    });
    const last = visibleByPartition[0]?.at(-1) ?? -1;
    check(
      committedOffset === last,
      `the group's offset is ${committedOffset}, and the last transaction ${last}`,
    );
  }

  #readCommitted(partition: number): readonly number[] {
    const leader = this.#inspector.registration(this.#topic, partition)?.leader ?? -1;
    const log = this.#inspector.log(leader, this.#topic, partition);
    return log === undefined
      ? []
      : committedRecords(this.#inspector.bytesBefore(log, log.logEndOffset)).map(readTransactionNumber);
  }
}
