/**
 * The transaction coordinator for one partition of `__transaction_state`. A state change is written to the
 * log before it takes effect. Until then, other requests for the transactional ID fail with
 * CONCURRENT_TRANSACTIONS.
 */

import { errorCodes } from '../../../formats/protocol/errors.ts';
import type { CoordinatorShard } from '../coordinatorRuntime.ts';
import { type AppendRecords, isWritten } from '../group/coordinatorLog.ts';
import { type ClientHold, holdCheckIntervalMs } from '../hold/clientHold.ts';
import type { Timer, Timers } from '../timers.ts';
import { type EndTxnRequest, validateEndTxn } from './endTransaction.ts';
import type { MarkerSender } from './markerSender.ts';
import * as states from './transactionMetadata.ts';
import { decodeTransaction, transactionRecord, transactionTombstone } from './transactionRecord.ts';

type Transaction = states.TransactionMetadata;

export interface TransactionShardOptions {
  readonly timers: Timers;
  readonly hold?: ClientHold;
  readonly append: AppendRecords;
  readonly markers: MarkerSender;
  /** `transaction.max.timeout.ms` */
  readonly maxTimeoutMs: number;
  /** `transactional.id.expiration.ms` */
  readonly expirationMs: number;
  /** Returns the cluster's level of the feature `transaction.version`. */
  getTransactionVersion(): number;
  /** Allocates a producer ID. `done` receives undefined if no controller responds. */
  allocateProducerId(done: (producerId: number | undefined) => void): void;
}

export interface InitProducerIdRequest {
  readonly transactionalId: string;
  readonly timeoutMs: number;
  readonly expected: states.ProducerIdAndEpoch | undefined;
}

/** The producer ID and epoch are valid only if `errorCode` is NONE. */
export interface ProducerIdResult extends states.ProducerIdAndEpoch {
  readonly errorCode: number;
}

interface TransactionEntry {
  transaction: Transaction;
  /** True while a state change is being written. */
  hasPendingTransition: boolean;
  /** Aborts the transaction when it times out. */
  timer: Timer | undefined;
  /** The deadline of the ongoing transaction, in `Timers.awakeMs`. */
  dueAtMs?: number | undefined;
}

type ErrorCallback = (errorCode: number) => void;

const expirationCheckIntervalMs = 3_600_000;
const retryDelayMs = 20;

export class TransactionShard implements CoordinatorShard {
  readonly #options: TransactionShardOptions;
  readonly #entries = new Map<string, TransactionEntry>();
  #expirationTimer: Timer | undefined;
  #isClosed = false;

  constructor(options: TransactionShardOptions) {
    this.#options = options;
  }

  replay(key: Buffer, value: Buffer | null): void {
    const decoded = decodeTransaction(key, value);
    if (decoded === undefined) return;
    if (decoded.transaction === undefined) this.#entries.delete(decoded.transactionalId);
    else this.#entries.set(decoded.transactionalId, newEntry(decoded.transaction));
  }

  /** Sends the markers of prepared transactions and starts the timeouts of ongoing ones. */
  onLoaded(): void {
    for (const entry of this.#entries.values()) {
      if (isPrepared(entry.transaction)) this.#sendMarkers(entry);
      else this.#scheduleTimeout(entry);
    }
    this.#scheduleExpiration();
  }

  onUnloaded(): void {
    this.#isClosed = true;
    this.#expirationTimer?.cancel();
    this.#options.markers.close();
    for (const { timer } of this.#entries.values()) timer?.cancel();
  }

  get transactions(): Iterable<Transaction> {
    return [...this.#entries.values()].map(({ transaction }) => transaction);
  }

  transaction(transactionalId: string): Transaction | undefined {
    return this.#entries.get(transactionalId)?.transaction;
  }

  /**
   * Handles InitProducerId. Fences the previous producer that used this transactional ID. If that producer
   * has an open transaction, the transaction is aborted first.
   */
  initProducerId(request: InitProducerIdRequest, respond: (response: ProducerIdResult) => void): void {
    const fail = (errorCode: number): void => respond(errorResult(errorCode));
    const { transactionalId, timeoutMs } = request;
    if (timeoutMs <= 0 || timeoutMs > this.#options.maxTimeoutMs) {
      fail(errorCodes.INVALID_TRANSACTION_TIMEOUT);
      return;
    }
    const existing = this.#entries.get(transactionalId);
    if (existing !== undefined && !states.isEpochExhausted(existing.transaction)) {
      this.#initProducerId(existing, request, undefined, respond);
      return;
    }
    this.#options.allocateProducerId((producerId) => {
      if (this.#isClosed) return fail(errorCodes.NOT_COORDINATOR);
      if (producerId === undefined) return fail(errorCodes.COORDINATOR_LOAD_IN_PROGRESS);
      // A concurrent request may have created the entry.
      const entry =
        this.#entries.get(transactionalId) ?? newEntry(states.newTransaction(transactionalId, producerId));
      this.#entries.set(transactionalId, entry);
      this.#initProducerId(entry, request, producerId, respond);
    });
  }

  /** Adds the partitions that the transaction is about to write to. */
  addPartitions(
    transactionalId: string,
    producer: states.ProducerIdAndEpoch,
    partitions: states.PartitionsByTopic,
    version: number,
    respond: ErrorCallback,
  ): void {
    const entry = this.#entries.get(transactionalId);
    const error =
      entry === undefined ? errorCodes.INVALID_PRODUCER_ID_MAPPING : this.#validateProducer(entry, producer);
    if (entry === undefined || error !== errorCodes.NONE) {
      respond(error);
      return;
    }
    const { transaction } = entry;
    const areAllAdded = [...partitions].every(([topic, indexes]) =>
      [...indexes].every((index) => states.hasPartition(transaction, topic, index)),
    );
    if (transaction.state === 'Ongoing' && areAllAdded) {
      respond(errorCodes.NONE);
      return;
    }
    const next = states.prepareAddPartitions(transaction, partitions, this.#options.timers.now, version);
    this.#write(entry, next, respond);
  }

  /** Returns NONE if the partition is part of the producer's ongoing transaction, and an error otherwise. */
  verify(transactionalId: string, producer: states.ProducerIdAndEpoch, topic: string, index: number): number {
    const entry = this.#entries.get(transactionalId);
    if (entry === undefined) return errorCodes.INVALID_PRODUCER_ID_MAPPING;
    const error = this.#validateProducer(entry, producer);
    if (error !== errorCodes.NONE) return error;
    const isOpen =
      entry.transaction.state === 'Ongoing' && states.hasPartition(entry.transaction, topic, index);
    return isOpen ? errorCodes.NONE : errorCodes.TRANSACTION_ABORTABLE;
  }

  /**
   * Handles EndTxn. Responds when the PrepareCommit or PrepareAbort state is written, and sends the
   * transaction markers afterward.
   */
  end(transactionalId: string, end: EndTxnRequest, respond: (response: ProducerIdResult) => void): void {
    const entry = this.#entries.get(transactionalId);
    const fail = (errorCode: number): void => respond(errorResult(errorCode));
    if (entry === undefined) {
      fail(errorCodes.INVALID_PRODUCER_ID_MAPPING);
      return;
    }
    if (entry.hasPendingTransition) {
      fail(errorCodes.CONCURRENT_TRANSACTIONS);
      return;
    }
    const decision = validateEndTxn(entry.transaction, end);
    const respondWith = (errorCode: number): void => {
      if (errorCode === errorCodes.NONE) respond({ errorCode, ...states.nextProducer(entry.transaction) });
      else fail(errorCode);
    };
    if (decision === 'end') this.#endTransaction(entry, end, respondWith);
    else respondWith(decision.errorCode);
  }

  #initProducerId(
    entry: TransactionEntry,
    { expected, timeoutMs }: InitProducerIdRequest,
    newProducerId: number | undefined,
    respond: (response: ProducerIdResult) => void,
  ): void {
    const respondWith = (errorCode: number): void => {
      const { producerId, producerEpoch } = entry.transaction;
      const isSuccess = errorCode === errorCodes.NONE;
      respond(isSuccess ? { errorCode, producerId, producerEpoch } : errorResult(errorCode));
    };
    const { transaction } = entry;
    if (entry.hasPendingTransition || isPrepared(transaction)) {
      respondWith(errorCodes.CONCURRENT_TRANSACTIONS);
      return;
    }
    const { now } = this.#options.timers;
    const { next, error } = states.prepareInitProducerId(
      transaction,
      expected,
      timeoutMs,
      now,
      newProducerId,
    );
    if (next === undefined) {
      respondWith(error);
      return;
    }
    if (transaction.state !== 'Ongoing') {
      this.#write(entry, next, respondWith);
      return;
    }
    this.#fenceProducer(entry, (errorCode) =>
      respondWith(errorCode === errorCodes.NONE ? errorCodes.CONCURRENT_TRANSACTIONS : errorCode),
    );
  }

  #validateProducer(
    { transaction, hasPendingTransition }: TransactionEntry,
    { producerId, producerEpoch }: states.ProducerIdAndEpoch,
  ): number {
    if (transaction.producerId !== producerId) return errorCodes.INVALID_PRODUCER_ID_MAPPING;
    if (transaction.producerEpoch !== producerEpoch) return errorCodes.PRODUCER_FENCED;
    return hasPendingTransition || isPrepared(transaction)
      ? errorCodes.CONCURRENT_TRANSACTIONS
      : errorCodes.NONE;
  }

  #fenceProducer(entry: TransactionEntry, respond: ErrorCallback): void {
    const version = this.#options.getTransactionVersion();
    this.#endTransaction(entry, { isCommit: false, version, fencesProducer: true }, respond);
  }

  /** Writes the PrepareCommit or PrepareAbort state, and then sends the markers. */
  #endTransaction(entry: TransactionEntry, outcome: states.TransactionOutcome, respond: ErrorCallback): void {
    const { timers, allocateProducerId } = this.#options;
    const prepare = (nextProducerId?: number): void => {
      const next = states.prepareAbortOrCommit(entry.transaction, outcome, timers.now, nextProducerId);
      this.#write(entry, next, (errorCode) => {
        respond(errorCode);
        if (entry.transaction === next) this.#sendMarkers(entry);
      });
    };
    if (outcome.version < 2 || !states.isEpochExhausted(entry.transaction)) {
      prepare();
      return;
    }
    entry.hasPendingTransition = true;
    allocateProducerId((producerId) => {
      entry.hasPendingTransition = false;
      if (this.#isClosed) respond(errorCodes.NOT_COORDINATOR);
      else if (producerId === undefined) respond(errorCodes.COORDINATOR_LOAD_IN_PROGRESS);
      else prepare(producerId);
    });
  }

  #sendMarkers(entry: TransactionEntry): void {
    this.#options.markers.send(entry.transaction, () => this.#complete(entry));
  }

  /**
   * Writes the CompleteCommit or CompleteAbort state. It retries until the write succeeds, because the
   * producer cannot start another transaction until then.
   */
  #complete(entry: TransactionEntry): void {
    const { timers } = this.#options;
    if (this.#isClosed) return;
    const next = states.prepareComplete(entry.transaction, timers.now);
    this.#write(entry, next, () => {
      if (entry.transaction !== next) timers.schedule(timers.now + retryDelayMs, () => this.#complete(entry));
    });
  }

  #write(entry: TransactionEntry, next: Transaction, respond: ErrorCallback): void {
    entry.hasPendingTransition = true;
    this.#options.append([transactionRecord(next)], (error) => {
      entry.hasPendingTransition = false;
      if (this.#isClosed) return respond(errorCodes.NOT_COORDINATOR);
      if (isWritten(error)) {
        entry.transaction = next;
        this.#scheduleTimeout(entry);
      }
      respond(isWritten(error) ? errorCodes.NONE : errorCodes.COORDINATOR_NOT_AVAILABLE);
    });
  }

  #scheduleTimeout(entry: TransactionEntry): void {
    const { timers, hold } = this.#options;
    entry.timer?.cancel();
    entry.timer = undefined;
    const { transactionalId: id, state, startedAt, timeoutMs } = entry.transaction;
    if (state !== 'Ongoing' || this.#isClosed) {
      entry.dueAtMs = undefined;
      return;
    }
    const dueAtMs = entry.dueAtMs ?? timers.awakeMs + startedAt + timeoutMs - timers.now;
    entry.dueAtMs = dueAtMs;
    const abort = (): void => {
      if (entry.transaction.state !== 'Ongoing') return;
      // Wait for the pending write, because it may add a partition that also needs an abort marker.
      if (entry.hasPendingTransition) entry.timer = timers.schedule(timers.now + retryDelayMs, abort);
      else if (hold?.postpones({ deadline: 'transaction', id }, timeoutMs, timers.awakeMs - dueAtMs))
        entry.timer = timers.scheduleExpiry(timers.now + holdCheckIntervalMs, abort);
      else this.#fenceProducer(entry, () => this.#scheduleTimeout(entry));
    };
    entry.timer = timers.scheduleExpiry(timers.now + Math.max(dueAtMs - timers.awakeMs, retryDelayMs), abort);
  }

  /** Periodically deletes the transactional IDs that were unused for `transactional.id.expiration.ms`. */
  #scheduleExpiration(): void {
    const { timers, expirationMs, append } = this.#options;
    this.#expirationTimer = timers.scheduleExpiry(timers.now + expirationCheckIntervalMs, () => {
      for (const [id, entry] of this.#entries) {
        const { transaction, hasPendingTransition } = entry;
        if (
          hasPendingTransition ||
          !states.isIdle(transaction) ||
          timers.now - transaction.updatedAt < expirationMs
        )
          continue;
        entry.hasPendingTransition = true;
        append([transactionTombstone(id)], (error) => {
          entry.hasPendingTransition = false;
          if (isWritten(error)) this.#entries.delete(id);
        });
      }
      this.#scheduleExpiration();
    });
  }
}

function errorResult(errorCode: number): ProducerIdResult {
  return { errorCode, producerId: -1, producerEpoch: -1 };
}

function newEntry(transaction: Transaction): TransactionEntry {
  return { transaction, hasPendingTransition: false, timer: undefined };
}

function isPrepared({ state }: Transaction): boolean {
  return state === 'PrepareCommit' || state === 'PrepareAbort';
}
