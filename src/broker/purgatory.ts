/**
 * Requests whose answer must wait: a produce for its replicas, a fetch for its bytes. An operation is
 * tried again whenever something it watches is touched, and ends at its deadline at the latest.
 * After Kafka's purgatory, without its threads.
 */
import type { Timer, Timers } from './timers.ts';

export interface DelayedOperation {
  /** Answers and returns true when the condition holds now; must not answer when it returns false. */
  tryComplete(): boolean;
  /** Answers with what there is, because the deadline has come. */
  expire(): void;
}

/** Hears of each touch of a key, at once and whether or not a request waits; it only takes note. */
export interface PurgatoryListener {
  touched(): void;
}

/** What is waited for: the key of a partition, or an object that stands for itself. */
type WatchKey = string | object;

interface WatchedOperation {
  readonly operation: DelayedOperation;
  readonly keys: readonly WatchKey[];
  timer: Timer | undefined;
  isDone: boolean;
  /** Being tried now: an answer may touch the same key again, and must not be given twice. */
  isTrying: boolean;
}

export class Purgatory {
  readonly #timers: Timers;
  readonly #watchers = new Map<WatchKey, Set<WatchedOperation>>();
  /**
   * Lists, since most have one or two members and thousands of sets are large. They are replaced, never
   * changed.
   */
  readonly #listeners = new Map<string, readonly PurgatoryListener[]>();
  /** While something runs `together`: the keys it has touched. */
  #touched: Set<WatchKey> | undefined;

  constructor(timers: Timers) {
    this.#timers = timers;
  }

  /** How many keys are watched; for limits and tests. */
  get watchedKeys(): number {
    return this.#watchers.size;
  }

  /**
   * Tries the operation, and keeps it when it cannot complete yet.
   * @param keys what it waits for, e.g. one key a partition
   * @param deadline milliseconds since the epoch; Infinity for an operation that waits as long as it takes
   * @returns forgets the operation without an answer (its client is gone)
   */
  tryCompleteElseWatch(operation: DelayedOperation, keys: readonly WatchKey[], deadline: number): () => void {
    if (operation.tryComplete()) return () => {};
    const watched: WatchedOperation = { operation, keys, timer: undefined, isDone: false, isTrying: false };
    for (const key of keys) {
      let watchers = this.#watchers.get(key);
      if (watchers === undefined) {
        watchers = new Set();
        this.#watchers.set(key, watchers);
      }
      watchers.add(watched);
    }
    if (deadline < Number.POSITIVE_INFINITY) {
      watched.timer = this.#timers.schedule(deadline, () => {
        this.#remove(watched);
        operation.expire();
      });
    }
    return () => this.#remove(watched);
  }

  listen(key: string, listener: PurgatoryListener): void {
    const others = this.#listeners.get(key);
    this.#listeners.set(key, others === undefined ? [listener] : others.concat(listener));
  }

  unlisten(key: string, listener: PurgatoryListener): void {
    const others = this.#listeners.get(key)?.filter((other) => other !== listener);
    if (others === undefined || others.length === 0) this.#listeners.delete(key);
    else this.#listeners.set(key, others);
  }

  /** Something about `key` changed: whoever waits for it is tried again, in the order of arrival. */
  touch(key: WatchKey): void {
    if (typeof key === 'string') for (const listener of this.#listeners.get(key) ?? []) listener.touched();
    if (this.#touched !== undefined) this.#touched.add(key);
    else this.#retry([...(this.#watchers.get(key) ?? [])]);
  }

  /**
   * Whatever `run` touches is tried again once it has ended, each operation once: a fetch that waits for a
   * thousand partitions is not answered, and asked anew, for each of them in turn.
   */
  together(run: () => void): void {
    if (this.#touched !== undefined) {
      run();
      return;
    }
    const touched = new Set<WatchKey>();
    this.#touched = touched;
    try {
      run();
    } finally {
      this.#touched = undefined;
    }
    this.#retry(new Set([...touched].flatMap((key) => [...(this.#watchers.get(key) ?? [])])));
  }

  #retry(operations: Iterable<WatchedOperation>): void {
    for (const watched of operations) {
      if (watched.isDone || watched.isTrying) continue;
      watched.isTrying = true;
      if (watched.operation.tryComplete()) this.#remove(watched);
      watched.isTrying = false;
    }
  }

  #remove(watched: WatchedOperation): void {
    if (watched.isDone) return;
    watched.isDone = true;
    watched.timer?.cancel();
    for (const key of watched.keys) {
      const watchers = this.#watchers.get(key);
      watchers?.delete(watched);
      if (watchers?.size === 0) this.#watchers.delete(key);
    }
  }
}
