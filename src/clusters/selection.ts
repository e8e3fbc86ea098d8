/**
 * Which of several things is worked with, when getting one takes a while: the last that was asked for wins,
 * and everything else that was opened meanwhile is closed. Pure.
 */

interface Closable {
  close(): Promise<void>;
}

export class AsyncSelection<Item extends Closable> {
  #current: Item | undefined;
  #latestRequestId = 0;
  #settledRequestId = 0;

  get current(): Item | undefined {
    return this.#current;
  }

  /** Whether another one is being opened. */
  get isOpening(): boolean {
    return this.#settledRequestId !== this.#latestRequestId;
  }

  /**
   * Opens another one in place of the current one, which stays until then; `undefined` selects nothing.
   * @returns whether it is what is worked with now: false when something else was asked for meanwhile
   * @throws what `open` throws, unless nobody waits for it any more; the current one stays
   */
  async select(open: (() => Promise<Item>) | undefined): Promise<boolean> {
    this.#latestRequestId += 1;
    const requestId = this.#latestRequestId;
    const isLatest = (): boolean => requestId === this.#latestRequestId;
    try {
      const item = await open?.();
      if (!isLatest()) {
        void item?.close();
        return false;
      }
      void this.#current?.close();
      this.#current = item;
      return true;
    } catch (error) {
      if (isLatest()) throw error;
      return false;
    } finally {
      if (isLatest()) this.#settledRequestId = requestId;
    }
  }

  /** The end: what is still being opened is closed as soon as it is there. */
  async close(): Promise<void> {
    const current = this.#current;
    this.#latestRequestId += 1;
    this.#settledRequestId = this.#latestRequestId;
    this.#current = undefined;
    await current?.close();
  }
}
