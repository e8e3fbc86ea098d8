/**
 * A partition's state for one producer ID: its epoch, its open transaction and its last five batches (Kafka's
 * ProducerStateEntry). The validation rules are in `producerState.ts`.
 */

/** The number of in-flight batches for which duplicates can be detected. */
export const maxCachedBatches = 5;
const fieldsPerBatch = 4;

export interface BatchMetadata {
  readonly firstOffset: number;
  readonly lastOffset: number;
  readonly timestamp: number;
}

export class ProducerEntry {
  /** The producer epoch, or -1 before the first batch or marker. */
  epoch = -1;
  coordinatorEpoch = -1;
  lastTimestamp = -1;
  /** The first offset of the open transaction, or -1. */
  transactionFirstOffset = -1;
  /**
   * A ring buffer of (last sequence, last offset, offset delta, timestamp). It avoids one object per batch.
   */
  readonly #batches = new Float64Array(maxCachedBatches * fieldsPerBatch);
  #count = 0;
  #newestSlot = -1;

  /** The sequence number of the last record, or -1 if no batch is cached. */
  get lastSequence(): number {
    return this.#count === 0 ? -1 : this.#field(this.#newestSlot, 0);
  }

  /** The offset of the last record, or -1 if no batch is cached. */
  get lastOffset(): number {
    return this.#count === 0 ? -1 : this.#field(this.#newestSlot, 1);
  }

  /** Returns the last offset of the newest cached batch that ends before `offset`, or -1. */
  lastOffsetBefore(offset: number): number {
    let last = -1;
    for (let slot = 0; slot < this.#count; slot++) {
      const candidate = this.#field(slot, 1);
      if (candidate < offset) last = Math.max(last, candidate);
    }
    return last;
  }

  /** Sets the epoch. A new epoch resets the sequence numbers. */
  moveToEpoch(epoch: number): void {
    if (epoch === this.epoch) return;
    this.epoch = epoch;
    this.#count = 0;
    this.#newestSlot = -1;
  }

  add(lastSequence: number, lastOffset: number, offsetDelta: number, timestamp: number): void {
    this.#newestSlot = (this.#newestSlot + 1) % maxCachedBatches;
    this.#count = Math.min(maxCachedBatches, this.#count + 1);
    const start = this.#newestSlot * fieldsPerBatch;
    this.#batches[start] = lastSequence;
    this.#batches[start + 1] = lastOffset;
    this.#batches[start + 2] = offsetDelta;
    this.#batches[start + 3] = timestamp;
    this.lastTimestamp = timestamp;
  }

  /** Returns the cached batch with exactly this sequence range, which identifies a duplicate. */
  find(lastSequence: number, offsetDelta: number): BatchMetadata | undefined {
    for (let slot = 0; slot < this.#count; slot++) {
      if (this.#field(slot, 0) !== lastSequence || this.#field(slot, 2) !== offsetDelta) continue;
      const lastOffset = this.#field(slot, 1);
      return { firstOffset: lastOffset - offsetDelta, lastOffset, timestamp: this.#field(slot, 3) };
    }
    return undefined;
  }

  #field(slot: number, field: number): number {
    return this.#batches[slot * fieldsPerBatch + field] ?? 0;
  }
}
