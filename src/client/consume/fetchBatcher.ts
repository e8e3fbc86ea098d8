/**
 * Batches the fetches of a reader that follows a stream of records. Without it, each record costs a request.
 * Occasional records are not delayed. During a stream, the loops of all brokers fetch together once per
 * interval, so their records cause only one update of a view.
 */

/** A stream starts with this many responses in one interval, and lasts while each has this many records. */
const streamThreshold = 5;

export class FetchBatcher {
  readonly #intervalMs: number;
  readonly #wakeUps: (() => void)[] = [];
  #timer: ReturnType<typeof setTimeout> | undefined;
  #responseCount = 0;
  #recordCount = 0;
  #isStreaming = false;

  constructor(intervalMs: number) {
    this.#intervalMs = intervalMs;
  }

  /**
   * Counts a response, and resolves when the next fetch is due.
   * @param hasBacklog is true if the broker has more records. They are fetched immediately.
   */
  async waitAfter(recordCount: number, hasBacklog: boolean): Promise<void> {
    if (recordCount <= 0) return;
    this.#timer ??= setTimeout(() => this.#endInterval(), this.#intervalMs);
    this.#recordCount += recordCount;
    if (hasBacklog) return;
    this.#responseCount++;
    if (this.#responseCount >= streamThreshold) this.#isStreaming = true;
    if (this.#isStreaming) await new Promise<void>((resolve) => this.#wakeUps.push(resolve));
  }

  /** Ends all waits. */
  dispose(): void {
    this.#isStreaming = false;
    this.#endInterval();
  }

  #endInterval(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    if (this.#recordCount < streamThreshold) this.#isStreaming = false;
    if (this.#isStreaming) this.#timer = setTimeout(() => this.#endInterval(), this.#intervalMs);
    this.#responseCount = 0;
    this.#recordCount = 0;
    for (const wake of this.#wakeUps.splice(0)) wake();
  }
}
