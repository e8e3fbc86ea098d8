/**
 * The transaction coordinator of one partition of `__transaction_state`. What it knows of a transactional id
 * is what the log has committed: a change is written first, and until it is committed every other one is told
 * to come back.
 */
import { errorCodes } from '../../protocol/errors.ts';
import type { CoordinatorShard } from '../coordinatorRuntime.ts';
import { type AppendRecords, isWritten } from '../group/coordinatorLog.ts';
import type { Timer, Timers } from '../timers.ts';
import { type End, judgeEnd } from './endTransaction.ts';
import type { MarkerSender } from './markerSender.ts';
import * as states from './transaction.ts';
import { decodeTransaction, transactionRecord, transactionTombstone } from './transactionRecord.ts';

type Transaction = states.Transaction;

export interface TransactionShardOptions {
  readonly timers: Timers;
  readonly append: AppendRecords;
  readonly markers: MarkerSender;
  /** `transaction.max.timeout.ms` */
  readonly maxTimeoutMs: number;
  /** `transactional.id.expiration.ms` */
  readonly expirationMs: number;
  /** undefined when no controller answers. */
  allocateProducerId(done: (producerId: number | undefined) => void): void;
}

export interface Initialisation {
  readonly transactionalId: string;
  readonly timeoutMs: number;
  readonly expected: states.Producer | undefined;
}

/** With an error, producer and epoch say nothing. */
export interface ProducerAnswer extends states.Producer {
  readonly errorCode: number;
}

interface Entry {
  transaction: Transaction;
  /** A change is on its way to the log. */
  isChanging: boolean;
  /** Aborts it when the producer has been silent for too long. */
  timer: Timer | undefined;
}

type Answer = (errorCode: number) => void;

const expirationCheckMs = 3_600_000;
const retryMs = 20;

export class TransactionShard implements CoordinatorShard {
  readonly #options: TransactionShardOptions;
  readonly #entries = new Map<string, Entry>();
  #expiration: Timer | undefined;
  #isClosed = false;

  constructor(options: TransactionShardOptions) {
    this.#options = options;
  }

  replay(key: Buffer, value: Buffer | null): void {
    const read = decodeTransaction(key, value);
    if (read === undefined) return;
    if (read.transaction === undefined) this.#entries.delete(read.transactionalId);
    else this.#entries.set(read.transactionalId, entryOf(read.transaction));
  }

  /** What an earlier coordinator had decided is carried out. */
  onLoaded(): void {
    for (const entry of this.#entries.values()) {
      if (isDecided(entry.transaction)) this.#sendMarkers(entry);
      else this.#watchTimeout(entry);
    }
    this.#scheduleExpiration();
  }

  onUnloaded(): void {
    this.#isClosed = true;
    this.#expiration?.cancel();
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
   * A producer begins: whoever had its transactional id before may write no more, and an open transaction is
   * aborted first.
   */
  initialise(request: Initialisation, respond: (answer: ProducerAnswer) => void): void {
    const refuse = (errorCode: number): void => respond(refused(errorCode));
    const { transactionalId, timeoutMs } = request;
    if (timeoutMs <= 0 || timeoutMs > this.#options.maxTimeoutMs) {
      refuse(errorCodes.INVALID_TRANSACTION_TIMEOUT);
      return;
    }
    const known = this.#entries.get(transactionalId);
    if (known !== undefined && !states.isExhausted(known.transaction)) {
      this.#initialise(known, request, undefined, respond);
      return;
    }
    this.#options.allocateProducerId((producerId) => {
      if (this.#isClosed) return refuse(errorCodes.NOT_COORDINATOR);
      if (producerId === undefined) return refuse(errorCodes.COORDINATOR_LOAD_IN_PROGRESS);
      // Another request may have been faster.
      const entry =
        this.#entries.get(transactionalId) ?? entryOf(states.newTransaction(transactionalId, producerId));
      this.#entries.set(transactionalId, entry);
      this.#initialise(entry, request, producerId, respond);
    });
  }

  /** Partitions that the transaction is about to write to. */
  addPartitions(
    transactionalId: string,
    producer: states.Producer,
    partitions: states.PartitionsByTopic,
    version: number,
    respond: Answer,
  ): void {
    const entry = this.#entries.get(transactionalId);
    const error =
      entry === undefined ? errorCodes.INVALID_PRODUCER_ID_MAPPING : this.#refusal(entry, producer);
    if (entry === undefined || error !== errorCodes.NONE) {
      respond(error);
      return;
    }
    const { transaction } = entry;
    const isKnown = [...partitions].every(([topic, indexes]) =>
      [...indexes].every((index) => states.includes(transaction, topic, index)),
    );
    if (transaction.state === 'Ongoing' && isKnown) {
      respond(errorCodes.NONE);
      return;
    }
    const next = states.withPartitions(transaction, partitions, this.#options.timers.now, version);
    this.#write(entry, next, respond);
  }

  /** Whether a producer may write to a partition: only one that its open transaction knows of. */
  verify(transactionalId: string, producer: states.Producer, topic: string, index: number): number {
    const entry = this.#entries.get(transactionalId);
    if (entry === undefined) return errorCodes.INVALID_PRODUCER_ID_MAPPING;
    const error = this.#refusal(entry, producer);
    if (error !== errorCodes.NONE) return error;
    const isOpen = entry.transaction.state === 'Ongoing' && states.includes(entry.transaction, topic, index);
    return isOpen ? errorCodes.NONE : errorCodes.TRANSACTION_ABORTABLE;
  }

  /** The answer goes out when it is decided; the markers follow. */
  end(transactionalId: string, end: End, respond: (answer: ProducerAnswer) => void): void {
    const entry = this.#entries.get(transactionalId);
    const refuse = (errorCode: number): void => respond(refused(errorCode));
    if (entry === undefined) {
      refuse(errorCodes.INVALID_PRODUCER_ID_MAPPING);
      return;
    }
    if (entry.isChanging) {
      refuse(errorCodes.CONCURRENT_TRANSACTIONS);
      return;
    }
    const verdict = judgeEnd(entry.transaction, end);
    const answer = (errorCode: number): void => {
      if (errorCode === errorCodes.NONE) respond({ errorCode, ...states.nextProducer(entry.transaction) });
      else refuse(errorCode);
    };
    if (verdict !== 'end') {
      answer(verdict.answer);
      return;
    }
    const { timers, allocateProducerId } = this.#options;
    if (end.version < 2 || !states.isExhausted(entry.transaction)) {
      this.#decide(entry, states.prepared(entry.transaction, end, timers.now), answer);
      return;
    }
    entry.isChanging = true;
    allocateProducerId((producerId) => {
      entry.isChanging = false;
      if (this.#isClosed) return refuse(errorCodes.NOT_COORDINATOR);
      if (producerId === undefined) return refuse(errorCodes.COORDINATOR_LOAD_IN_PROGRESS);
      this.#decide(entry, states.prepared(entry.transaction, end, timers.now, producerId), answer);
    });
  }

  #initialise(
    entry: Entry,
    { expected, timeoutMs }: Initialisation,
    newProducerId: number | undefined,
    respond: (answer: ProducerAnswer) => void,
  ): void {
    const answer = (errorCode: number): void => {
      const { producerId, producerEpoch } = entry.transaction;
      const isFine = errorCode === errorCodes.NONE;
      respond(isFine ? { errorCode, producerId, producerEpoch } : refused(errorCode));
    };
    const { transaction } = entry;
    if (entry.isChanging || isDecided(transaction)) {
      answer(errorCodes.CONCURRENT_TRANSACTIONS);
      return;
    }
    const { now } = this.#options.timers;
    const { next, error } = states.initialised(transaction, expected, timeoutMs, now, newProducerId);
    if (next === undefined) {
      answer(error);
      return;
    }
    if (transaction.state !== 'Ongoing') {
      this.#write(entry, next, answer);
      return;
    }
    this.#decide(entry, states.fenced(transaction, now), (errorCode) =>
      answer(errorCode === errorCodes.NONE ? errorCodes.CONCURRENT_TRANSACTIONS : errorCode),
    );
  }

  #refusal({ transaction, isChanging }: Entry, { producerId, producerEpoch }: states.Producer): number {
    if (transaction.producerId !== producerId) return errorCodes.INVALID_PRODUCER_ID_MAPPING;
    if (transaction.producerEpoch !== producerEpoch) return errorCodes.PRODUCER_FENCED;
    return isChanging || isDecided(transaction) ? errorCodes.CONCURRENT_TRANSACTIONS : errorCodes.NONE;
  }

  #decide(entry: Entry, next: Transaction, respond: Answer): void {
    this.#write(entry, next, (errorCode) => {
      respond(errorCode);
      if (entry.transaction === next) this.#sendMarkers(entry);
    });
  }

  #sendMarkers(entry: Entry): void {
    this.#options.markers.send(entry.transaction, () => this.#complete(entry));
  }

  /** Tried until the log takes it: the producer waits for it, and there is nothing else to be done. */
  #complete(entry: Entry): void {
    const { timers } = this.#options;
    if (this.#isClosed) return;
    const next = states.completed(entry.transaction, timers.now);
    this.#write(entry, next, () => {
      if (entry.transaction !== next) timers.schedule(timers.now + retryMs, () => this.#complete(entry));
    });
  }

  #write(entry: Entry, next: Transaction, respond: Answer): void {
    entry.isChanging = true;
    this.#options.append([transactionRecord(next)], (error) => {
      entry.isChanging = false;
      if (this.#isClosed) return respond(errorCodes.NOT_COORDINATOR);
      if (isWritten(error)) {
        entry.transaction = next;
        this.#watchTimeout(entry);
      }
      respond(isWritten(error) ? errorCodes.NONE : errorCodes.COORDINATOR_NOT_AVAILABLE);
    });
  }

  #watchTimeout(entry: Entry): void {
    const { timers } = this.#options;
    entry.timer?.cancel();
    entry.timer = undefined;
    const { state, startedAt, timeoutMs } = entry.transaction;
    if (state !== 'Ongoing' || this.#isClosed) return;
    const abort = (): void => {
      if (entry.transaction.state !== 'Ongoing') return;
      // What is on its way to the log may add a partition: that must get its marker, too.
      if (entry.isChanging) entry.timer = timers.schedule(timers.now + retryMs, abort);
      else this.#decide(entry, states.fenced(entry.transaction, timers.now), () => this.#watchTimeout(entry));
    };
    entry.timer = timers.scheduleExpiry(Math.max(startedAt + timeoutMs, timers.now + retryMs), abort);
  }

  /** Transactional ids that nobody has used for a week. */
  #scheduleExpiration(): void {
    const { timers, expirationMs, append } = this.#options;
    this.#expiration = timers.scheduleExpiry(timers.now + expirationCheckMs, () => {
      for (const [id, entry] of this.#entries) {
        const { transaction, isChanging } = entry;
        if (isChanging || !states.isIdle(transaction) || timers.now - transaction.updatedAt < expirationMs)
          continue;
        entry.isChanging = true;
        append([transactionTombstone(id)], (error) => {
          entry.isChanging = false;
          if (isWritten(error)) this.#entries.delete(id);
        });
      }
      this.#scheduleExpiration();
    });
  }
}

function refused(errorCode: number): ProducerAnswer {
  return { errorCode, producerId: -1, producerEpoch: -1 };
}

function entryOf(transaction: Transaction): Entry {
  return { transaction, isChanging: false, timer: undefined };
}

function isDecided({ state }: Transaction): boolean {
  return state === 'PrepareCommit' || state === 'PrepareAbort';
}
