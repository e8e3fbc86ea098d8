/**
 * A read-process-write pipeline. Workers process each message of a topic, and `read_committed` readers check
 * the results.
 */
import type { ClusterInspector } from '../checkers/clusterInspector.ts';
import { decodeText } from '../checkers/clusterInspector.ts';
import { ResultChecker } from '../checkers/resultChecker.ts';
import type { Admin, NewTopic } from './admin.ts';
import { type ClientHost, schedule } from './clientHost.ts';
import { CommittedReader } from './committedReader.ts';

/** The clients that process the messages. */
export interface Workers {
  start(): void;
  /** Stops replacing, adding and removing workers. */
  finish(): void;
  close(): void;
}

export class ProcessingPipeline {
  readonly #host: ClientHost;
  readonly #source: string;
  readonly #topic: NewTopic;
  readonly #workers: Workers;
  readonly #checker: ResultChecker;
  readonly #readers: readonly CommittedReader[];

  /** @param source The input topic. Each of its messages gets a result in the same partition of `topic`. */
  constructor(
    host: ClientHost,
    inspector: ClusterInspector,
    source: string,
    topic: NewTopic,
    workers: Workers,
  ) {
    this.#host = host;
    this.#source = source;
    this.#topic = topic;
    this.#workers = workers;
    this.#checker = new ResultChecker(inspector, source, topic.name, topic.partitions);
    this.#readers = Array.from(
      { length: topic.partitions },
      (_, partition) => new CommittedReader(host, `reader of ${topic.name}/${partition}`, topic.name),
    );
  }

  start(admin: Admin): void {
    admin.ensureTopic(this.#topic, () => {
      this.#workers.start();
      for (const [partition, reader] of this.#readers.entries()) this.#readResults(reader, partition, 0);
    });
  }

  finish(): void {
    this.#workers.finish();
  }

  get isSettled(): boolean {
    return this.#checker.isSettled;
  }

  checkFinalState(): void {
    this.#checker.checkFinalState();
    this.#host.note(`${this.#checker.results} messages of ${this.#source} were processed`);
  }

  close(): void {
    this.#workers.close();
    for (const reader of this.#readers) reader.close();
  }

  #readResults(reader: CommittedReader, partition: number, from: number): void {
    reader.read(partition, from, (records, next) => {
      for (const { value } of records) this.#checker.onResult(partition, Number(decodeText(value)));
      schedule(this.#host, 1, () => this.#readResults(reader, partition, next));
    });
  }
}
