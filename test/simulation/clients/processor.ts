/**
 * Reads committed messages from one topic, writes a result for each to the same partition of another, and
 * commits the group's offset in the same transaction. A processor that was replaced or lost its partitions
 * continues as a zombie until a request is rejected.
 */
import { backoffMs, type ClientHost, randomInt, schedule } from './clientHost.ts';
import { CommittedReader } from './committedReader.ts';
import {
  type GroupMembership,
  TransactionalProducer,
  type TransactionalProducerOptions,
} from './transactionalProducer.ts';

export interface ProcessorOptions extends TransactionalProducerOptions {
  /** The source partitions to read. */
  readonly reads: readonly number[];
  /**
   * Returns the group membership at the start of a transaction. Omitted if only the transactional ID fences
   * zombies.
   */
  member?(): GroupMembership;
  /** Called when the process pauses in the middle of a transaction. */
  pause?(ms: number): void;
}

/**
 * The maximum pause inside a transaction. It exceeds both the session timeout and the transaction timeout.
 */
const maxPauseMs = 3_000;

export class Processor {
  readonly #host: ClientHost;
  readonly #options: ProcessorOptions;
  readonly #producer: TransactionalProducer;
  readonly #reader: CommittedReader;
  /** The next offset to read, by partition. */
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
    this.#producer.initTransactions(() => {
      if (this.#isClosed) return;
      this.#producer.fetchCommittedOffsets(this.#options.reads, (offsets) => {
        if (offsets === undefined) return this.#handleRejection();
        this.#positions = new Map(offsets);
        this.#host.note(`${this.#producer.name} begins at ${[...offsets.values()].join()}`);
        this.#readNext(0);
      });
    });
  }

  /** Records that another process has taken over the transactional ID. */
  markReplaced(): void {
    this.#isReplaced = true;
  }

  /** Stops, and aborts the open transaction unless its commit was already requested. */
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

  /** @param round Selects the partition in round-robin order. */
  #readNext(round: number): void {
    const { reads } = this.#options;
    const partition = reads[round % reads.length];
    if (partition === undefined) return;
    const readMore = (): void => this.#schedule(1, () => this.#readNext(round + 1));
    this.#reader.read(partition, Math.max(0, this.#positions.get(partition) ?? 0), (records, next) => {
      const results = records.map(({ offset }) => String(offset));
      const advance = (): void => {
        this.#positions.set(partition, next);
        readMore();
      };
      if (results.length === 0) advance();
      else this.#process(partition, results, next, (isCommit) => (isCommit ? advance() : readMore()));
    });
  }

  /** Writes the results in one transaction. Each result is the offset of its source message. */
  #process(
    partition: number,
    results: readonly string[],
    next: number,
    done: (isCommit: boolean) => void,
  ): void {
    const ifSucceeded = (then: () => void) => (isDone: boolean) => {
      if (this.#isClosed) return;
      if (isDone) then();
      else this.#handleRejection();
    };
    const isCommit = randomInt(this.#host, 5) > 0;
    const member = this.#options.member?.();
    const end = (): void =>
      this.#producer.end(
        isCommit,
        ifSucceeded(() => {
          const { name } = this.#producer;
          this.#host.note(`${name} ${isCommit ? 'commits' : 'aborts'} ${partition}@${results.join()}`);
          done(isCommit);
        }),
      );
    const commitOffset = (): void =>
      this.#maybePause(() =>
        this.#producer.commitOffset(
          partition,
          next,
          ifSucceeded(() => this.#maybePause(end)),
          member,
        ),
      );
    const write = (): void => this.#producer.write(partition, results, ifSucceeded(commitOffset));
    this.#producer.addPartitions([partition], ifSucceeded(write));
  }

  /** Occasionally pauses before `run`, so that another processor can take over in the meantime. */
  #maybePause(run: () => void): void {
    if (randomInt(this.#host, 20) > 0) {
      run();
      return;
    }
    const ms = randomInt(this.#host, maxPauseMs);
    this.#options.pause?.(ms);
    this.#schedule(ms, run);
  }

  #schedule(ms: number, run: () => void): void {
    schedule(this.#host, ms, () => {
      if (!this.#isClosed) run();
    });
  }

  #handleRejection(): void {
    this.#host.note(`${this.#producer.name} is rejected`);
    if (!this.#isReplaced) this.#schedule(backoffMs, () => this.start());
  }
}
