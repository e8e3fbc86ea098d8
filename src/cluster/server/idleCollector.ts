/**
 * Returns the memory of deleted messages to the system. V8 collects garbage only when a thread allocates, so
 * an idle cluster would hold that memory forever.
 */

/** A smaller release is not worth the pause of a full collection. */
const minReleasedBytes = 32 * 1024 * 1024;
/** Pending writes and responses can still refer to the buffers, and a busy cluster replaces them. */
const delayMs = 2_000;

export class IdleCollector {
  readonly #collect: () => unknown;
  /** The highest usage since the last collection. */
  #peakBytes = 0;
  #dueMs = 0;

  constructor(collect: () => unknown = collectGarbage) {
    this.#collect = collect;
  }

  /** @param heldBytes the size of the buffers that the logs hold */
  update(heldBytes: number, now: number): void {
    this.#peakBytes = Math.max(this.#peakBytes, heldBytes);
    if (this.#peakBytes - heldBytes < minReleasedBytes) this.#dueMs = now + delayMs;
    else if (now >= this.#dueMs) {
      this.#peakBytes = heldBytes;
      this.#collect();
    }
  }

  /** Counts all buffers of a cluster that this one has replaced in the same thread as released. */
  addGarbageOf(previous: IdleCollector): void {
    this.#peakBytes += previous.#peakBytes;
  }
}

/** Uses this thread's inspector, which opens no port. The flag `--expose-gc` would affect the editor. */
async function collectGarbage(): Promise<void> {
  try {
    const { Session } = await import('node:inspector');
    const session = new Session();
    session.connect();
    // V8 holds a lock during the callback, so a disconnect inside it would block the thread.
    session.post('HeapProfiler.collectGarbage', () => setImmediate(() => session.disconnect()));
  } catch {
    // Some builds of Node have no inspector, and `--permission` denies it. V8 then collects at the next load.
  }
}
