/**
 * Appends the records of a coordinator shard to the shard's partition of the internal topic, and tracks the
 * appends that are not committed yet. It does not interpret the records.
 */
import { errorCodes } from '../../../formats/protocol/errors.ts';
import { assert } from '../assert.ts';

/** A record of `__consumer_offsets` in Kafka's format. A null value is a tombstone. */
export interface CoordinatorRecord {
  readonly key: Buffer;
  readonly value: Buffer | null;
}

/** The producer of a transactional write. Its records take effect when the transaction commits. */
export interface TransactionalWriter {
  readonly producerId: number;
  readonly producerEpoch: number;
}

/**
 * Appends records to the shard's partition as one batch. Calls `done` exactly once, possibly synchronously.
 * `done` receives 0 when the records are committed (below the high watermark). Otherwise it receives the
 * append error, such as NOT_ENOUGH_REPLICAS, NOT_LEADER_OR_FOLLOWER or REQUEST_TIMED_OUT. Commits are
 * reported in log order.
 */
export type AppendRecords = (
  records: readonly CoordinatorRecord[],
  done: (error: number) => void,
  writer?: TransactionalWriter,
) => void;

/**
 * Returns true if the records are in the log, even if their commit was not confirmed in time.
 *
 * Unconfirmed records stay in the log as long as the shard exists: a leader never truncates its log, and a
 * broker that loses leadership discards the shard. The shard must therefore apply these records, although the
 * client gets an error. Otherwise the shard's state would differ from the state that the next coordinator
 * rebuilds from the log.
 */
export function isWritten(error: number): boolean {
  return (
    error === errorCodes.NONE ||
    error === errorCodes.REQUEST_TIMED_OUT ||
    error === errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND
  );
}

export class CoordinatorLog {
  readonly #append: AppendRecords;
  #nextSequence = 0;
  /** The sequence numbers of the pending appends, in ascending order. */
  readonly #pendingSequences = new Set<number>();
  #waiters: { readonly until: number; readonly run: (error: number) => void; error: number }[] = [];
  #hasUnconfirmedWrites = false;

  constructor(append: AppendRecords) {
    this.#append = append;
  }

  /**
   * True if the log has records whose commit was not confirmed. Records are committed in log order, so the
   * next successful commit also confirms these earlier records.
   */
  get hasUnconfirmedWrites(): boolean {
    return this.#hasUnconfirmedWrites;
  }

  /** See `AppendRecords`. An empty list succeeds immediately. */
  append(
    records: readonly CoordinatorRecord[],
    done: (error: number) => void,
    writer?: TransactionalWriter,
  ): void {
    if (records.length === 0) {
      done(0);
      return;
    }
    const sequence = this.#nextSequence++;
    this.#pendingSequences.add(sequence);
    const onComplete = (error: number): void => {
      assert(this.#pendingSequences.delete(sequence), 'an append completes only once');
      if (isWritten(error)) this.#hasUnconfirmedWrites = error !== errorCodes.NONE;
      for (const waiter of this.#waiters) if (waiter.until > sequence) waiter.error ||= error;
      done(error);
      this.#runWaiters();
    };
    this.#append(records, onComplete, writer);
  }

  /**
   * Appends records and calls `apply` as soon as they are in the log, without waiting for the commit. The
   * next request therefore sees the new state. `done` is called after `apply`.
   */
  write(records: readonly CoordinatorRecord[], apply: () => void, done: (error: number) => void): void {
    let syncResult: number | undefined;
    let hasReturned = false;
    this.append(records, (error) => {
      if (hasReturned) done(error);
      else syncResult = error;
    });
    if (syncResult === undefined || isWritten(syncResult)) apply();
    hasReturned = true;
    if (syncResult !== undefined) done(syncResult);
  }

  /**
   * Calls `run` when all earlier appends have committed or failed. `run` receives the first error, or 0.
   * Request handlers use this method so that they do not return uncommitted state.
   */
  whenSettled(run: (error: number) => void): void {
    if (this.#pendingSequences.size === 0) run(errorCodes.NONE);
    else this.#waiters.push({ until: this.#nextSequence, run, error: errorCodes.NONE });
  }

  #runWaiters(): void {
    if (this.#waiters.length === 0) return;
    const [oldest = this.#nextSequence] = this.#pendingSequences;
    const ready = this.#waiters.filter(({ until }) => until <= oldest);
    this.#waiters = this.#waiters.filter(({ until }) => until > oldest);
    for (const { run, error } of ready) run(error);
  }
}
