/**
 * Exactly once: a reader of committed messages sees one result of each committed message of another topic, in
 * their order.
 */
import type { Log } from '../../../src/broker/log/log.ts';
import { type ClusterInspector, committedRecords } from './clusterEye.ts';
import { check } from './violation.ts';

export class ResultChecker {
  readonly #inspector: ClusterInspector;
  readonly #source: string;
  readonly #topic: string;
  /** By partition, the offsets of the messages whose results were read. */
  readonly #seen: readonly number[][];
  /** By partition, what is committed in a log as long as it ends there. */
  readonly #committedCache = new Map<
    number,
    { readonly log: Log; readonly end: number; readonly offsets: readonly number[] }
  >();

  constructor(inspector: ClusterInspector, source: string, topic: string, partitions: number) {
    this.#inspector = inspector;
    this.#source = source;
    this.#topic = topic;
    this.#seen = Array.from({ length: partitions }, () => []);
  }

  get results(): number {
    return this.#seen.reduce((sum, { length }) => sum + length, 0);
  }

  onResult(partition: number, offset: number): void {
    const before = this.#seen[partition]?.at(-1) ?? -1;
    check(
      offset > before,
      `${this.#topic}-${partition} has the result of ${this.#source}-${partition}@${offset} after that of ${before}`,
    );
    this.#seen[partition]?.push(offset);
  }

  /** The last message has its result. */
  get isSettled(): boolean {
    return this.#seen.every(
      (seen, partition) => (this.#expectedOffsets(partition).at(-1) ?? -1) <= (seen.at(-1) ?? -1),
    );
  }

  checkFinalState(): void {
    this.#seen.forEach((seen, partition) => {
      const expected = this.#expectedOffsets(partition);
      const missing = expected.find((offset) => !seen.includes(offset));
      const unexpected = seen.find((offset) => !expected.includes(offset));
      const sourcePartition = `${this.#source}-${partition}`;
      check(missing === undefined, `${sourcePartition}@${missing} has no result in ${this.#topic}`);
      check(
        unexpected === undefined,
        `${sourcePartition}@${unexpected} was never committed, and has a result in ${this.#topic}`,
      );
    });
  }

  #expectedOffsets(partition: number): readonly number[] {
    const log = this.#inspector.leaderReplica(this.#source, partition)?.log;
    if (log === undefined) return [Number.POSITIVE_INFINITY];
    const cached = this.#committedCache.get(partition);
    if (cached?.log === log && cached.end === log.logEndOffset) return cached.offsets;
    const end = log.logEndOffset;
    const offsets = committedRecords(this.#inspector.bytesBefore(log, end)).map(({ offset }) => offset);
    this.#committedCache.set(partition, { log, end, offsets });
    return offsets;
  }
}
