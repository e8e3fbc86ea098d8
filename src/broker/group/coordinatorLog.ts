/**
 * The shard's way to its partition's log: hands records to the owner, and knows which of them are still on
 * their way to being committed. It does not know what a record says.
 */
import { errorCodes } from '../../protocol/errors.ts';
import { assert } from '../assert.ts';

/** One record of `__consumer_offsets`, in Kafka's own encoding; a null value is a tombstone. */
export interface CoordinatorRecord {
  readonly key: Buffer;
  readonly value: Buffer | null;
}

/** The producer in whose transaction records are written: they count once that is committed. */
export interface TransactionalWriter {
  readonly producerId: number;
  readonly producerEpoch: number;
}

/**
 * Writes records as one batch to the shard's partition and calls `done` exactly once: with 0 when they are
 * committed (below the high watermark), else with the error of the append (NOT_ENOUGH_REPLICAS,
 * NOT_LEADER_OR_FOLLOWER when the leadership is lost, REQUEST_TIMED_OUT). It may call `done` at once. Commits
 * are reported in the order of the log.
 */
export type AppendRecords = (
  records: readonly CoordinatorRecord[],
  done: (error: number) => void,
  writer?: TransactionalWriter,
) => void;

/**
 * Whether the records are in the log although their commit was not seen in time. They stay there as long as
 * this shard exists: who leads truncates nothing, and who loses the leadership drops the shard. So they
 * count, and only the answer is an error; else the shard would contradict the log that its successor reads.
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
  #sequence = 0;
  /** In ascending order, since a Set keeps the order of insertion. */
  readonly #outstanding = new Set<number>();
  #waiters: { readonly until: number; readonly run: (error: number) => void; error: number }[] = [];
  #hasUnconfirmedWrites = false;

  constructor(append: AppendRecords) {
    this.#append = append;
  }

  /**
   * Whether records are in the log whose commit nobody has seen. The next commit settles it: the log keeps
   * its order.
   */
  get hasUnconfirmedWrites(): boolean {
    return this.#hasUnconfirmedWrites;
  }

  /** As `AppendRecords`; no records are committed already. */
  append(
    records: readonly CoordinatorRecord[],
    done: (error: number) => void,
    writer?: TransactionalWriter,
  ): void {
    if (records.length === 0) {
      done(0);
      return;
    }
    const sequence = this.#sequence++;
    this.#outstanding.add(sequence);
    const onComplete = (error: number): void => {
      assert(this.#outstanding.delete(sequence), 'an append completes only once');
      if (isWritten(error)) this.#hasUnconfirmedWrites = error !== errorCodes.NONE;
      for (const waiter of this.#waiters) if (waiter.until > sequence) waiter.error ||= error;
      done(error);
      this.#runWaiters();
    };
    this.#append(records, onComplete, writer);
  }

  /**
   * As `append`, of records that count as soon as they are in the log: `keep` runs then, and before `done`,
   * so that the next request goes on from there.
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
   * Runs `run` when everything appended so far is committed or has failed: what a stable read waits for. It
   * is told the first error, or 0.
   */
  whenSettled(run: (error: number) => void): void {
    if (this.#outstanding.size === 0) run(errorCodes.NONE);
    else this.#waiters.push({ until: this.#sequence, run, error: errorCodes.NONE });
  }

  #runWaiters(): void {
    if (this.#waiters.length === 0) return;
    const [oldest = this.#sequence] = this.#outstanding;
    const ready = this.#waiters.filter(({ until }) => until <= oldest);
    this.#waiters = this.#waiters.filter(({ until }) => until > oldest);
    for (const { run, error } of ready) run(error);
  }
}
