/** The large value of the Publish form, which the webview sends in parts. */
import type { LargeValueStore } from './largeValueStore.ts';
import type { PublishRequest } from './publishRequests.ts';

export class LargeValue {
  readonly #store: LargeValueStore;
  /** Complete when `text.length` equals `length`. Undefined until a value has been loaded or received. */
  #value: { readonly text: string; readonly length: number } | undefined;

  constructor(store: LargeValueStore) {
    this.#store = store;
  }

  /** Stores the value after its last part. */
  async addPart({
    part,
    from,
    length,
  }: Extract<PublishRequest, { readonly type: 'storeLargeValue' }>): Promise<void> {
    const text = (this.#value?.text ?? '').slice(0, from) + part;
    this.#value = { text, length };
    if (text.length === length) await this.#store.write(text);
  }

  /** Does not call `onValue` if the value is empty or incomplete. */
  async load(onValue: (text: string) => void): Promise<void> {
    const stored = this.#value === undefined ? await this.#store.read() : '';
    this.#value ??= { text: stored, length: stored.length };
    const { text, length } = this.#value;
    if (length > 0 && text.length === length) onValue(text);
  }
}
