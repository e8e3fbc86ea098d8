/**
 * Holds requests whose response is delayed, such as a produce that waits for replication or a fetch that
 * waits for data. An operation watches keys, such as partitions. It is retried whenever `touch` reports a
 * change to one of its keys, and expires at its deadline. This is Kafka's DelayedOperationPurgatory without
 * threads.
 */
import type { Timer, Timers } from './timers.ts';

export interface DelayedOperation {
  /**
   * Sends the response and returns true if the operation can complete. Must not respond if it returns false.
   */
  tryComplete(): boolean;
  /** Sends a response with the available results. Called at the deadline. */
  expire(): void;
  /** True if no client waits for the expiration (see `Timers.schedule`). */
  readonly isRoutine?: boolean;
}

/**
 * A listener that is notified immediately each time its key is touched, even if no operation is waiting. The
 * listener may record the change, but must do nothing else.
 */
export interface PurgatoryListener {
  touched(): void;
}

/** A partition key, or an object that is compared by identity. */
type WatchKey = string | object;

interface WatchedOperation {
  readonly operation: DelayedOperation;
  readonly keys: readonly WatchKey[];
  timer: Timer | undefined;
  isDone: boolean;
  /**
   * True during `tryComplete`. Responding can touch the same key again, which must not cause a second
   * response.
   */
  isTrying: boolean;
}

export class Purgatory {
  readonly #timers: Timers;
  readonly #watchers = new Map<WatchKey, Set<WatchedOperation>>();
  /**
   * The listeners by key. They are in arrays, which use less memory than sets, because there are thousands of
   * keys and most have one or two listeners. An array is replaced, never modified.
   */
  readonly #listeners = new Map<string, readonly PurgatoryListener[]>();
  /** The keys touched during the current `batch` call, if there is one. */
  #touchedKeys: Set<WatchKey> | undefined;

  constructor(timers: Timers) {
    this.#timers = timers;
  }

  /** The number of watched keys, for limits and tests. */
  get watchedKeys(): number {
    return this.#watchers.size;
  }

  /**
   * Tries to complete the operation, and watches its keys if it cannot complete yet.
   * @param keys the keys to watch, such as one per partition
   * @param deadline milliseconds since the epoch, or Infinity to wait indefinitely
   * @returns a function that cancels the operation without a response, for when the client disconnects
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
      const expire = (): void => {
        this.#remove(watched);
        operation.expire();
      };
      watched.timer = this.#timers.schedule(deadline, expire, operation.isRoutine);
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

  /**
   * Signals a change to `key`. The operations that watch the key are retried in the order in which they
   * arrived.
   */
  touch(key: WatchKey): void {
    if (typeof key === 'string') for (const listener of this.#listeners.get(key) ?? []) listener.touched();
    if (this.#touchedKeys !== undefined) this.#touchedKeys.add(key);
    else if (this.#watchers.has(key)) this.#retry([key]);
  }

  /**
   * Defers all retries until `run` returns, and then retries each affected operation once. Without this, a
   * change to a thousand partitions would cause a thousand responses and new requests for a fetch that
   * watches them all.
   */
  batch(run: () => void): void {
    if (this.#touchedKeys !== undefined) {
      run();
      return;
    }
    const touchedKeys = new Set<WatchKey>();
    this.#touchedKeys = touchedKeys;
    try {
      run();
    } finally {
      this.#touchedKeys = undefined;
    }
    if (touchedKeys.size > 0) this.#retry(touchedKeys);
  }

  #retry(keys: Iterable<WatchKey>): void {
    // A retry can add and remove watchers, so collect them first.
    const operations = new Set<WatchedOperation>();
    for (const key of keys) {
      const watchers = this.#watchers.get(key);
      if (watchers !== undefined) for (const watched of watchers) operations.add(watched);
    }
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
