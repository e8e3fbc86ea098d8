/**
 * Adapts the size of the fetches from one broker to the speed of the link. No record is delivered before its
 * whole response has arrived, so the first fetch is small.
 */

interface FetchSizes {
  readonly maxBytes: number;
  readonly partitionMaxBytes: number;
}

const initialBytes = 512 * 1024;
/** The default `batch.size` of Kafka's producer. */
const defaultBatchBytes = 16 * 1024;
const targetResponseMs = 1_500;
const maxGrowthFactor = 16;
/** A batch starts with its base offset (8 bytes) and the length of the rest (4 bytes). */
const batchLengthOffset = 8;
const batchPrefixBytes = 12;

export class FetchSizer {
  readonly #limits: FetchSizes;
  readonly #allowanceBytes: number;
  /** The bytes that the partitions of a reader share. */
  #budgetBytes = initialBytes;
  /** Except for the first partition, a broker returns nothing if a batch exceeds the limit (KIP-74). */
  #batchBytes = defaultBatchBytes;

  /**
   * @param allowanceBytes the total up to which partitions may exceed their limit to fit a whole batch.
   * Otherwise, each response would contain only one batch.
   */
  constructor(limits: FetchSizes, allowanceBytes = 0) {
    this.#allowanceBytes = allowanceBytes;
    this.#limits = limits;
  }

  /** @param capBytes a further limit for the bytes that the partitions share */
  getSizes(partitionCount: number, capBytes = Number.POSITIVE_INFINITY): FetchSizes {
    const budgetBytes = Math.min(this.#budgetBytes, capBytes);
    const shareBytes = Math.max(this.#batchBytes, Math.floor(budgetBytes / partitionCount));
    const allowedBytes = Math.min(this.#batchBytes, Math.floor(this.#allowanceBytes / partitionCount));
    return {
      maxBytes: Math.min(this.#limits.maxBytes, budgetBytes),
      partitionMaxBytes: Math.max(allowedBytes, Math.min(this.#limits.partitionMaxBytes, shareBytes)),
    };
  }

  /** @param recordSets the batches of each partition in a response */
  update(recordSets: readonly Buffer[], elapsedMs: number, partitionCount: number): void {
    const sizeBytes = recordSets.reduce((sum, { length }) => sum + length, 0);
    // The duration of a nearly empty response does not depend on the bandwidth.
    if (sizeBytes < defaultBatchBytes / 2) return;
    for (const records of recordSets) {
      if (records.length < batchPrefixBytes) continue;
      this.#batchBytes = Math.max(
        this.#batchBytes,
        batchPrefixBytes + records.readInt32BE(batchLengthOffset),
      );
    }
    const factor = Math.min(maxGrowthFactor, targetResponseMs / elapsedMs);
    const baseBytes = factor < 1 ? sizeBytes : this.#budgetBytes;
    const maxBudgetBytes = Math.max(this.#limits.maxBytes, partitionCount * this.#limits.partitionMaxBytes);
    this.#budgetBytes = Math.max(initialBytes, Math.min(maxBudgetBytes, Math.floor(baseBytes * factor)));
  }
}
