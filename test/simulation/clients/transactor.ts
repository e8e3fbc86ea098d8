/**
 * Writes the same value to every partition of a topic in one transaction, commits an offset with it, and then
 * commits or aborts. When it is told that it is fenced, or is in doubt, a new one with the same transactional
 * id takes over.
 */
import type { TransactionChecker } from '../checkers/transactionChecker.ts';
import { after, below, type ClientHost } from './clientHost.ts';
import { TransactionalProducer, type TransactionalProducerOptions } from './transactionalProducer.ts';

export interface TransactorOptions extends TransactionalProducerOptions {
  readonly checker: TransactionChecker;
}

/** Longest time between two transactions. */
const pauseMs = 400;

export class Transactor {
  readonly #host: ClientHost;
  readonly #options: TransactorOptions;
  readonly #producer: TransactionalProducer;
  #going = true;
  #closed = false;
  #isIdle = true;

  constructor(host: ClientHost, name: string, options: TransactorOptions) {
    this.#host = host;
    this.#options = options;
    this.#producer = new TransactionalProducer(host, name, options);
  }

  /** Nothing of its own is under way. */
  get isIdle(): boolean {
    return this.#isIdle;
  }

  start(): void {
    this.#isIdle = false;
    this.#producer.initialise(() => this.#next());
  }

  finish(): void {
    this.#going = false;
  }

  crash(): void {
    this.#closed = true;
    this.#producer.close();
  }

  #next(): void {
    this.#isIdle = true;
    after(this.#host, 1 + below(this.#host, pauseMs), () => {
      if (!this.#going || this.#closed) return;
      this.#isIdle = false;
      const { transaction: number } = this.#producer;
      this.#options.checker.begins(number);
      const isCommit = below(this.#host, 4) > 0;
      const indexes = Array.from({ length: this.#options.partitions }, (_, index) => index);
      this.#producer.add(indexes, (isAdded) => {
        if (!isAdded) return this.#abandon(number);
        this.#writeAll(number, indexes, (isWritten) => {
          if (!isWritten) return this.#end(number, false);
          this.#producer.commitOffset(0, number, (isTaken) => this.#end(number, isCommit && isTaken));
        });
      });
    });
  }

  #writeAll(number: number, indexes: readonly number[], done: (isWritten: boolean) => void): void {
    let missing = indexes.length;
    let isFine = true;
    for (const index of indexes) {
      this.#producer.write(index, [String(number)], (isWritten) => {
        isFine &&= isWritten;
        missing -= 1;
        if (missing === 0) done(isFine);
      });
    }
  }

  #end(number: number, isCommit: boolean): void {
    this.#producer.end(isCommit, (isEnded) => {
      if (!isEnded) return this.#abandon(number);
      this.#host.note(`${this.#producer.name} ${isCommit ? 'commits' : 'aborts'} ${number}`);
      this.#next();
    });
  }

  /** Only the log knows what became of it; a new identity ends it. */
  #abandon(number: number): void {
    this.#host.note(`${this.#producer.name} is in doubt about ${number}`);
    this.start();
  }
}
