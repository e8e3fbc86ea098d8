/** Disposable resources, and a store that releases several of them together. */

/** A resource that must be released. Compatible with `vscode.Disposable`. */
export interface Disposable {
  dispose(): void;
}

/** Owns disposables and disposes each of them once, in the order in which they were added. */
export class DisposableStore implements Disposable {
  readonly #items: Disposable[] = [];
  #isDisposed = false;

  /**
   * Takes ownership of the item and returns it. If the store is already disposed, disposes the item
   * immediately.
   */
  add<T extends Disposable>(item: T): T {
    if (this.#isDisposed) item.dispose();
    else this.#items.push(item);
    return item;
  }

  addAll(...items: readonly Disposable[]): void {
    for (const item of items) this.add(item);
  }

  dispose(): void {
    this.#isDisposed = true;
    for (const item of this.#items.splice(0)) item.dispose();
  }
}
