/** Events for code that cannot import `vscode`. They have the same shape as `vscode.Event`. */
import type { Disposable } from './disposable.ts';

/** Registers a listener. Dispose the result to remove the listener. */
export type Event<T = void> = (listener: (value: T) => void) => Disposable;

export class Emitter<T = void> implements Disposable {
  /** One entry per registration, so the same function can be registered twice. */
  readonly #entries = new Set<{ readonly listener: (value: T) => void }>();

  readonly event: Event<T> = (listener) => {
    const entry = { listener };
    this.#entries.add(entry);
    return { dispose: () => void this.#entries.delete(entry) };
  };

  /**
   * Calls the listeners synchronously, in the order of registration. Listeners that are added or removed
   * during the call are skipped. An error from a listener propagates to the caller.
   */
  fire(value: T): void {
    for (const entry of [...this.#entries]) {
      if (this.#entries.has(entry)) entry.listener(value);
    }
  }

  /** Removes all listeners. */
  dispose(): void {
    this.#entries.clear();
  }
}
