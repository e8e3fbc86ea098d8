/**
 * Runs transactions that write one value to every partition of a topic, commit an offset, and then commit or
 * abort. If it is fenced or the outcome is unknown, it initializes its transactional ID again.
 */
import type { TransactionChecker } from '../checkers/transactionChecker.ts';
import { type ClientHost, randomInt, schedule } from './clientHost.ts';
import { TransactionalProducer, type TransactionalProducerOptions } from './transactionalProducer.ts';

export interface TransactorOptions extends TransactionalProducerOptions {
  readonly checker: TransactionChecker;
}

/** The maximum time between two transactions. */
const maxPauseMs = 400;

export class Transactor {
  readonly #host: ClientHost;
  readonly #options: TransactorOptions;
  readonly #producer: TransactionalProducer;
  #isRunning = true;
  #closed = false;
  #isIdle = true;

  constructor(host: ClientHost, name: string, options: TransactorOptions) {
    this.#host = host;
    this.#options = options;
    this.#producer = new TransactionalProducer(host, name, options);
  }

  /** True if no transaction or initialization is in progress. */
  get isIdle(): boolean {
    return this.#isIdle;
  }

  start(): void {
    this.#isIdle = false;
    this.#producer.initTransactions(() => this.#scheduleTransaction());
  }

  finish(): void {
    this.#isRunning = false;
  }

  crash(): void {
    this.#closed = true;
    this.#producer.close();
  }

  #scheduleTransaction(): void {
    this.#isIdle = true;
    schedule(this.#host, 1 + randomInt(this.#host, maxPauseMs), () => {
      if (!this.#isRunning || this.#closed) return;
      this.#isIdle = false;
      const { transaction: number } = this.#producer;
      this.#options.checker.onBegin(number);
      const isCommit = randomInt(this.#host, 4) > 0;
      const indexes = Array.from({ length: this.#options.partitions }, (_, index) => index);
      this.#producer.addPartitions(indexes, (isAdded) => {
        if (!isAdded) return this.#abandon(number);
        this.#writeAll(number, indexes, (isWritten) => {
          if (!isWritten) return this.#end(number, false);
          this.#producer.commitOffset(0, number, (isAccepted) => this.#end(number, isCommit && isAccepted));
        });
      });
    });
  }

  #writeAll(number: number, indexes: readonly number[], done: (isWritten: boolean) => void): void {
    let pending = indexes.length;
    let allWritten = true;
    for (const index of indexes) {
      this.#producer.write(index, [String(number)], (isWritten) => {
        allWritten &&= isWritten;
        pending -= 1;
        if (pending === 0) done(allWritten);
      });
    }
  }

  #end(number: number, isCommit: boolean): void {
    this.#producer.end(isCommit, (isEnded) => {
      if (!isEnded) return this.#abandon(number);
      this.#host.note(`${this.#producer.name} ${isCommit ? 'commits' : 'aborts'} ${number}`);
      this.#scheduleTransaction();
    });
  }

  /** Gives up on a transaction whose outcome is unknown. Getting a new producer epoch ends it. */
  #abandon(number: number): void {
    this.#host.note(`${this.#producer.name} is in doubt about ${number}`);
    this.start();
  }
}
