/**
 * Holds one selected item that is opened asynchronously. The latest request wins, and items from earlier
 * requests are closed. Pure.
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

  /** True while an item is being opened. */
  get isOpening(): boolean {
    return this.#settledRequestId !== this.#latestRequestId;
  }

  /**
   * Opens an item and then replaces the current one with it. `undefined` clears the selection.
   * @returns false if a later request superseded this one
   * @throws the error of `open`, and the current item stays selected. The error of a superseded request is
   * ignored.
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

  /** Closes the current item. An item that is still opening is closed as soon as it is open. */
  async close(): Promise<void> {
    const current = this.#current;
    this.#latestRequestId += 1;
    this.#settledRequestId = this.#latestRequestId;
    this.#current = undefined;
    await current?.close();
  }
}
