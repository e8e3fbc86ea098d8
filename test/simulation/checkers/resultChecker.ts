/**
 * Checks exactly-once processing. A `read_committed` consumer must see one result for each committed message
 * of the source topic, in order.
 */
import type { Log } from '../../../src/cluster/broker/log/log.ts';
import { type ClusterInspector, committedRecords } from './clusterInspector.ts';
import { check } from './safetyViolation.ts';

export class ResultChecker {
  readonly #inspector: ClusterInspector;
  readonly #source: string;
  readonly #topic: string;
  /** The source offsets whose results were read, by partition. */
  readonly #seen: readonly number[][];
  /** The committed source offsets by partition, cached until the log or its end offset changes. */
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

  /** True once the last source message of each partition has a result. */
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
