/**
 * JSON values in the browser's storage. The storage can be full or disabled, so values also stay in memory.
 */

export class StoredValue {
  readonly key: string;
  readonly #getStorage: () => Pick<Storage, 'getItem' | 'setItem'>;
  #unsaved: { readonly value: unknown } | undefined;

  /** `getStorage` throws if the user has disabled the storage. */
  constructor(key: string, getStorage: () => Pick<Storage, 'getItem' | 'setItem'>) {
    this.key = key;
    this.#getStorage = getStorage;
  }

  /** False if a reload would lose the last value. */
  get isSaved(): boolean {
    return this.#unsaved === undefined;
  }

  /** Returns null if there is no valid value. */
  read(): unknown {
    if (this.#unsaved !== undefined) return this.#unsaved.value;
    try {
      return JSON.parse(this.#getStorage().getItem(this.key) ?? 'null');
    } catch {
      return null;
    }
  }

  write(value: unknown): void {
    this.#unsaved = { value };
    try {
      this.#getStorage().setItem(this.key, JSON.stringify(value));
      this.#unsaved = undefined;
    } catch {
      // `isSaved` reports the failure.
    }
  }
}
