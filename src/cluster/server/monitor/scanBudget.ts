/** Limits how long a scan of the logs blocks the brokers, which run on the same thread. */
import type { Log } from '../../broker/log/log.ts';

const defaultMaxBytes = 8 * 1024 * 1024;
/** Finding a batch in memory takes about as long as reading this much from a file. */
const lookupCostBytes = 128;

/** The caller checks `isSpent` before each read, so the last read can exceed the budget. */
export class ScanBudget {
  #remainingBytes: number;

  constructor(maxBytes = defaultMaxBytes) {
    this.#remainingBytes = maxBytes;
  }

  get remainingBytes(): number {
    return this.#remainingBytes;
  }

  get isSpent(): boolean {
    return this.#remainingBytes <= 0;
  }

  spend(bytes: number): void {
    this.#remainingBytes -= bytes;
  }

  /** Runs `read`, and spends the bytes that it has loaded from files. Cached blocks are free. */
  measure<Result>({ source }: Log, read: () => Result): Result {
    if (source === undefined) return read();
    const before = source.cache.loadedBytes;
    const result = read();
    this.spend(source.cache.loadedBytes - before);
    return result;
  }

  /** Returns the first batch that ends at or after `offset`. Its bytes are valid only in this turn. */
  readBatch(log: Log, offset: number, upperBound: number): Buffer | undefined {
    this.spend(lookupCostBytes);
    return this.measure(log, () => log.read(offset, 1, upperBound, true).records[0]);
  }
}
