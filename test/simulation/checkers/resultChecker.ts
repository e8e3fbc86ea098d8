/**
 * Exactly once: a reader of committed messages sees one result of each committed message of another topic, in
 * their order.
 */
import type { Log } from '../../../src/broker/log/log.ts';
import { type ClusterEye, committedIn } from './clusterEye.ts';
import { check } from './violation.ts';

export class ResultChecker {
  readonly #eye: ClusterEye;
  readonly #source: string;
  readonly #topic: string;
  /** By partition, the offsets of the messages whose results were read. */
  readonly #seen: readonly number[][];
  /** By partition, what is committed in a log as long as it ends there. */
  readonly #known = new Map<
    number,
    { readonly log: Log; readonly end: number; readonly offsets: readonly number[] }
  >();

  constructor(eye: ClusterEye, source: string, topic: string, partitions: number) {
    this.#eye = eye;
    this.#source = source;
    this.#topic = topic;
    this.#seen = Array.from({ length: partitions }, () => []);
  }

  get results(): number {
    return this.#seen.reduce((sum, { length }) => sum + length, 0);
  }

  seen(partition: number, offset: number): void {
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
      (seen, partition) => (this.#expected(partition).at(-1) ?? -1) <= (seen.at(-1) ?? -1),
    );
  }

  endsWell(): void {
    this.#seen.forEach((seen, partition) => {
      const expected = this.#expected(partition);
      const missing = expected.find((offset) => !seen.includes(offset));
      const wrong = seen.find((offset) => !expected.includes(offset));
      const where = `${this.#source}-${partition}`;
      check(missing === undefined, `${where}@${missing} has no result in ${this.#topic}`);
      check(wrong === undefined, `${where}@${wrong} was never committed, and has a result in ${this.#topic}`);
    });
  }

  #expected(partition: number): readonly number[] {
    const log = this.#eye.leading(this.#source, partition)?.log;
    if (log === undefined) return [Number.POSITIVE_INFINITY];
    const known = this.#known.get(partition);
    if (known?.log === log && known.end === log.logEndOffset) return known.offsets;
    const end = log.logEndOffset;
    const offsets = committedIn(this.#eye.bytesBefore(log, end)).map(({ offset }) => offset);
    this.#known.set(partition, { log, end, offsets });
    return offsets;
  }
}
