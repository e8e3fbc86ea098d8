/**
 * Reads committed messages from partitions of one topic, writes a result for each to the same partition of
 * another, and commits the group's offset in the same transaction. Whoever was replaced, or has lost its
 * partitions, goes on until it is rejected, since nobody has told it.
 */
import { after, backoffMs, below, type ClientHost } from './clientHost.ts';
import { CommittedReader } from './committedReader.ts';
import {
  type Member,
  TransactionalProducer,
  type TransactionalProducerOptions,
} from './transactionalProducer.ts';

export interface ProcessorOptions extends TransactionalProducerOptions {
  /** Partitions of the source. */
  readonly reads: readonly number[];
  /** As it is when a transaction begins. Left out where the transactional id alone tells who may process. */
  member?(): Member;
  /** Told when the process stands still in the middle of a transaction. */
  standStill?(ms: number): void;
}

/**
 * How long a process may stand still in the middle of a transaction: longer than a session, and than a
 * transaction may last.
 */
const longestPauseMs = 3_000;

export class Processor {
  readonly #host: ClientHost;
  readonly #options: ProcessorOptions;
  readonly #producer: TransactionalProducer;
  readonly #reader: CommittedReader;
  /** By partition, the offset that it reads next. */
  #positions = new Map<number, number>();
  #isReplaced = false;
  #isClosed = false;

  constructor(host: ClientHost, name: string, options: ProcessorOptions) {
    this.#host = host;
    this.#options = options;
    this.#producer = new TransactionalProducer(host, name, options);
    this.#reader = new CommittedReader(host, `${name}/reader`, options.source);
  }

  start(): void {
    this.#producer.initialise(() => {
      if (this.#isClosed) return;
      this.#producer.committedOffsets(this.#options.reads, (offsets) => {
        if (offsets === undefined) return this.#refused();
        this.#positions = new Map(offsets);
        this.#host.note(`${this.#producer.name} begins at ${[...offsets.values()].join()}`);
        this.#readNext(0);
      });
    });
  }

  /** Another process has its transactional id now. */
  replace(): void {
    this.#isReplaced = true;
  }

  /** It aborts what it has begun, unless it has asked to commit it. */
  stop(): void {
    this.#isClosed = true;
    this.#reader.close();
    this.#producer.end(false, () => this.#producer.close());
  }

  crash(): void {
    this.#isClosed = true;
    this.#reader.close();
    this.#producer.close();
  }

  /** @param turn counts the partitions round and round */
  #readNext(turn: number): void {
    const { reads } = this.#options;
    const partition = reads[turn % reads.length];
    if (partition === undefined) return;
    const goOn = (): void => this.#later(1, () => this.#readNext(turn + 1));
    this.#reader.read(partition, Math.max(0, this.#positions.get(partition) ?? 0), (records, next) => {
      const results = records.map(({ offset }) => String(offset));
      const isDone = (): void => {
        this.#positions.set(partition, next);
        goOn();
      };
      if (results.length === 0) isDone();
      else this.#process(partition, results, next, (isCommit) => (isCommit ? isDone() : goOn()));
    });
  }

  /** The result says which message it is of. */
  #process(
    partition: number,
    results: readonly string[],
    next: number,
    done: (isCommit: boolean) => void,
  ): void {
    const unlessRefused = (then: () => void) => (isDone: boolean) => {
      if (this.#isClosed) return;
      if (isDone) then();
      else this.#refused();
    };
    const isCommit = below(this.#host, 5) > 0;
    const member = this.#options.member?.();
    const end = (): void =>
      this.#producer.end(
        isCommit,
        unlessRefused(() => {
          const { name } = this.#producer;
          this.#host.note(`${name} ${isCommit ? 'commits' : 'aborts'} ${partition}@${results.join()}`);
          done(isCommit);
        }),
      );
    const commitOffset = (): void =>
      this.#pause(() =>
        this.#producer.commitOffset(
          partition,
          next,
          unlessRefused(() => this.#pause(end)),
          member,
        ),
      );
    const write = (): void => this.#producer.write(partition, results, unlessRefused(commitOffset));
    this.#producer.add([partition], unlessRefused(write));
  }

  /** Now and then others take over meanwhile. */
  #pause(run: () => void): void {
    if (below(this.#host, 20) > 0) {
      run();
      return;
    }
    const ms = below(this.#host, longestPauseMs);
    this.#options.standStill?.(ms);
    this.#later(ms, run);
  }

  #later(ms: number, run: () => void): void {
    after(this.#host, ms, () => {
      if (!this.#isClosed) run();
    });
  }

  #refused(): void {
    this.#host.note(`${this.#producer.name} is rejected`);
    if (!this.#isReplaced) this.#later(backoffMs, () => this.start());
  }
}
