/**
 * Tracks idempotent producers and transactions in one log (KIP-98): recent batches, open transactions and the
 * first unstable offset. The state can be rebuilt from the batches alone.
 */
import { readEndTransactionMarker } from '../../../formats/protocol/controlRecords.ts';
import { errorCodes } from '../../../formats/protocol/errors.ts';
import {
  isControl,
  isTransactional,
  readBaseOffset,
  readBaseSequence,
  readLastOffset,
  readLastOffsetDelta,
  readLastSequence,
  readMaxTimestamp,
  readProducerEpoch,
  readProducerId,
} from '../../../formats/protocol/recordBatch.ts';
import { type AbortedTransaction, AbortedTransactions } from './abortedTransactions.ts';
import { type BatchMetadata, ProducerEntry } from './producerEntry.ts';
import type { LogSegment } from './segment.ts';
import type { AppendOrigin, AppendRejection } from './validateRecords.ts';

/** The reason why a batch must not be appended. */
type ProducerCheckResult =
  | { readonly kind: 'duplicate'; readonly original: BatchMetadata }
  | { readonly kind: 'reject'; readonly rejection: AppendRejection };

/** One producer in a DescribeProducers response (KIP-664). Unknown values are -1. */
interface ActiveProducer {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly lastSequence: number;
  readonly lastTimestamp: number;
  readonly coordinatorEpoch: number;
  readonly currentTransactionFirstOffset: number;
}

/**
 * The maximum number of producers per partition. If there are more, the least recently active producer is
 * removed as if it had expired.
 */
const maxProducers = 10_000;
const maxSequence = 0x7fffffff;

export class ProducerState {
  /** By producer ID, least recently active first. */
  readonly #producers = new Map<number, ProducerEntry>();
  #lastActiveProducerId = -1;
  /** Maps the first offset of each open transaction to its producer ID, in offset order. */
  readonly #openTransactions = new Map<number, number>();
  /** Completed transactions whose marker may not be replicated yet, in marker order. */
  #unreplicated: {
    readonly firstOffset: number;
    readonly lastOffset: number;
  }[] = [];
  readonly #aborted = new AbortedTransactions();

  /**
   * Validates the producer epoch and sequence of the batch at `position`. Returns undefined if it can be
   * appended. A client's batch must follow the producer's last batch or repeat one of the last five. A
   * coordinator's batch only needs a current epoch.
   */
  check(records: Buffer, position: number, origin: AppendOrigin): ProducerCheckResult | undefined {
    const producerId = readProducerId(records, position);
    if (producerId < 0 || origin === 'raft') return undefined;
    const entry = this.#producers.get(producerId);
    if (entry === undefined) return undefined;
    const epoch = readProducerEpoch(records, position);
    if (origin === 'client' && epoch === entry.epoch) {
      const original = entry.find(
        readLastSequence(records, position),
        readLastOffsetDelta(records, position),
      );
      if (original !== undefined) return { kind: 'duplicate', original };
    }
    if (epoch < entry.epoch) {
      const message = `Producer ${producerId} sent epoch ${epoch}, but its current epoch is ${entry.epoch}`;
      return reject(errorCodes.INVALID_PRODUCER_EPOCH, message);
    }
    if (isControl(records, position)) return checkCoordinatorEpoch(records, position, producerId, entry);
    const rejection = origin === 'client' ? checkSequence(records, position, producerId, entry) : undefined;
    if (rejection !== undefined) return rejection;
    if (entry.transactionFirstOffset >= 0 && !isTransactional(records, position)) {
      return reject(
        errorCodes.INVALID_TXN_STATE,
        `Producer ${producerId} has an open transaction in this partition`,
      );
    }
    return undefined;
  }

  /** Updates the state with an appended batch, whose offsets are assigned. */
  update(records: Buffer, position: number): void {
    const producerId = readProducerId(records, position);
    if (producerId < 0) return;
    if (isControl(records, position)) {
      this.#endTransaction(records, position, producerId);
      return;
    }
    const entry = this.#touch(producerId);
    const lastOffset = readLastOffset(records, position);
    entry.moveToEpoch(readProducerEpoch(records, position));
    const timestamp = readMaxTimestamp(records, position);
    // Batches from coordinators, such as transactional offset commits, have no sequence.
    const hasSequence = readBaseSequence(records, position) >= 0;
    if (hasSequence) {
      entry.add(
        readLastSequence(records, position),
        lastOffset,
        readLastOffsetDelta(records, position),
        timestamp,
      );
    }
    entry.lastTimestamp = timestamp;
    if (entry.transactionFirstOffset < 0 && isTransactional(records, position)) {
      entry.transactionFirstOffset = readBaseOffset(records, position);
      this.#openTransactions.set(entry.transactionFirstOffset, producerId);
    }
  }

  /**
   * Returns the first offset of the earliest transaction that is open or whose marker is not yet below the
   * high watermark. Returns undefined if there is none.
   */
  firstUnstableOffset(highWatermark: number): number | undefined {
    if (this.#openTransactions.size === 0 && this.#unreplicated.length === 0) return undefined;
    this.removeReplicated(highWatermark);
    let first: number | undefined = this.#openTransactions.keys().next().value;
    for (const { firstOffset } of this.#unreplicated) first = Math.min(first ?? firstOffset, firstOffset);
    return first;
  }

  /** Marks completed transactions as stable once their markers are below the high watermark. */
  removeReplicated(highWatermark: number): void {
    const first = this.#unreplicated.findIndex(({ lastOffset }) => lastOffset >= highWatermark);
    if (first !== 0) this.#unreplicated.splice(0, first === -1 ? this.#unreplicated.length : first);
  }

  /**
   * Returns the aborted transactions that overlap [fetchOffset, upperBound), for a read_committed Fetch
   * response.
   */
  abortedTransactions(fetchOffset: number, upperBound: number): readonly AbortedTransaction[] {
    return this.#aborted.overlapping(fetchOffset, upperBound);
  }

  /**
   * Removes the aborted transactions that ended in [from, to), except for `retained`. Compaction has removed
   * their records and possibly their abort markers. If a Fetch response still listed them, a consumer could
   * wait for a marker that never arrives.
   */
  retainAborted(from: number, to: number, retained: ReadonlySet<AbortedTransaction>): void {
    this.#aborted.retain(from, to, retained);
  }

  /**
   * Returns true if the batch at `position` holds the producer's last sequence or epoch before `offset`.
   * Compaction retains such a batch. Kafka retains only the producer's last batch in the whole log, so it can
   * lose the producer's state if that batch is later truncated.
   */
  isLastOfProducer(records: Buffer, position: number, offset: number): boolean {
    const entry = this.#producers.get(readProducerId(records, position));
    if (entry === undefined) return false;
    if (entry.lastOffset >= 0) return readLastOffset(records, position) === entry.lastOffsetBefore(offset);
    return isControl(records, position) && readProducerEpoch(records, position) === entry.epoch;
  }

  /**
   * Returns true if this producer epoch has an open transaction in this partition. If not, the transaction
   * coordinator must verify the write (KIP-890).
   */
  hasOngoingTransaction(producerId: number, producerEpoch: number): boolean {
    const entry = this.#producers.get(producerId);
    return entry !== undefined && entry.epoch === producerEpoch && entry.transactionFirstOffset >= 0;
  }

  /** Returns all known producers, for DescribeProducers. */
  activeProducers(): readonly ActiveProducer[] {
    return Array.from(this.#producers, ([producerId, entry]) => ({
      producerId,
      producerEpoch: entry.epoch,
      lastSequence: entry.lastSequence,
      lastTimestamp: entry.lastTimestamp,
      coordinatorEpoch: entry.coordinatorEpoch,
      currentTransactionFirstOffset: entry.transactionFirstOffset,
    }));
  }

  /** Removes the producers that have no open transaction and were idle for `expirationMs`. */
  removeExpired(now: number, expirationMs: number): void {
    for (const [producerId, entry] of this.#producers) {
      const isExpired = entry.transactionFirstOffset < 0 && now - entry.lastTimestamp >= expirationMs;
      if (isExpired) this.#producers.delete(producerId);
    }
  }

  /**
   * Removes the transactions that ended before the new log start offset. The state of a producer is retained
   * even if all its records are deleted.
   */
  onLogStartOffset(logStartOffset: number): void {
    this.#aborted.removeBefore(logStartOffset);
    this.removeReplicated(logStartOffset);
  }

  /** Rebuilds the state from the batches, after a truncation or restart. */
  rebuild(segments: readonly LogSegment[], logStartOffset: number): void {
    this.clear();
    for (const segment of segments)
      segment.forEachProducerBatch((bytes, position) => this.update(bytes, position));
    this.onLogStartOffset(logStartOffset);
  }

  clear(): void {
    this.#producers.clear();
    this.#lastActiveProducerId = -1;
    this.#openTransactions.clear();
    this.#unreplicated = [];
    this.#aborted.clear();
  }

  /** Returns the producer's entry, creating it if needed, and marks it as the most recently active. */
  #touch(producerId: number): ProducerEntry {
    const existing = this.#producers.get(producerId);
    if (existing !== undefined && producerId === this.#lastActiveProducerId) return existing;
    const entry = existing ?? new ProducerEntry();
    this.#producers.delete(producerId);
    this.#producers.set(producerId, entry);
    this.#lastActiveProducerId = producerId;
    if (this.#producers.size > maxProducers) this.#evictOldest();
    return entry;
  }

  #evictOldest(): void {
    for (const [producerId, entry] of this.#producers) {
      if (entry.transactionFirstOffset >= 0) continue;
      this.#producers.delete(producerId);
      return;
    }
  }

  #endTransaction(records: Buffer, position: number, producerId: number): void {
    const marker = readEndTransactionMarker(records, position);
    if (marker === undefined) return;
    const entry = this.#touch(producerId);
    const firstOffset = entry.transactionFirstOffset;
    if (firstOffset >= 0) {
      const lastOffset = readBaseOffset(records, position);
      this.#openTransactions.delete(firstOffset);
      this.#unreplicated.push({ firstOffset, lastOffset });
      const lastStableOffset = this.#openTransactions.keys().next().value ?? lastOffset + 1;
      if (marker.type === 'abort')
        this.#aborted.add({ producerId, firstOffset, lastOffset, lastStableOffset });
    }
    entry.moveToEpoch(readProducerEpoch(records, position));
    entry.coordinatorEpoch = marker.coordinatorEpoch;
    entry.transactionFirstOffset = -1;
    entry.lastTimestamp = readMaxTimestamp(records, position);
  }
}

function checkSequence(
  records: Buffer,
  position: number,
  producerId: number,
  entry: ProducerEntry,
): ProducerCheckResult | undefined {
  const first = readBaseSequence(records, position);
  const epoch = readProducerEpoch(records, position);
  const last = epoch === entry.epoch ? entry.lastSequence : -1;
  if (first === last + 1 || (first === 0 && last === maxSequence)) return undefined;
  const message = `Producer ${producerId} with epoch ${epoch} sent sequence ${first} after ${last}`;
  return reject(errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER, message);
}

function checkCoordinatorEpoch(
  records: Buffer,
  position: number,
  producerId: number,
  entry: ProducerEntry,
): ProducerCheckResult | undefined {
  const epoch = readEndTransactionMarker(records, position)?.coordinatorEpoch;
  if (epoch === undefined || epoch >= entry.coordinatorEpoch) return undefined;
  const message = `Marker for producer ${producerId} has coordinator epoch ${epoch}, but the current epoch is ${entry.coordinatorEpoch}`;
  return reject(errorCodes.TRANSACTION_COORDINATOR_FENCED, message);
}

function reject(error: number, message: string): ProducerCheckResult {
  return { kind: 'reject', rejection: { error, message } };
}
