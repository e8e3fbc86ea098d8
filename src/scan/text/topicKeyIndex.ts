/**
 * An index of the setting keys that programs pass to Kafka as topics. See `RecogniserInput.topicProperties`.
 */

/** Caches the index for each set of keys. All files of a scan share one set, so it is indexed only once. */
const indexes = new WeakMap<ReadonlySet<string>, TopicKeyIndex>();

export class TopicKeyIndex {
  readonly #size: number;
  readonly #keys: ReadonlySet<string>;
  readonly #firstWords: RegExp | undefined;

  static of(keys: ReadonlySet<string>): TopicKeyIndex {
    const cached = indexes.get(keys);
    const index = cached !== undefined && cached.#size === keys.size ? cached : new TopicKeyIndex(keys);
    indexes.set(keys, index);
    return index;
  }

  private constructor(keys: ReadonlySet<string>) {
    this.#size = keys.size;
    this.#keys = new Set([...keys].map(normaliseKey));
    const word = /[A-Z]?[a-z\d]+|[A-Z\d]+/;
    const words = new Set([...keys].flatMap((key) => word.exec(key.split(/[.:]/).at(-1) ?? '') ?? []));
    this.#firstWords = words.size === 0 ? undefined : new RegExp([...words].join('|'), 'i');
  }

  /** Tests a whole key in any spelling: `app.order-topic`, `App:OrderTopic`, `APP_ORDER_TOPIC`. */
  has(key: string): boolean {
    return this.#size > 0 && this.#keys.has(normaliseKey(key));
  }

  /** Tests the name of an environment variable, which matches at any nesting level of a file. */
  hasVariable(name: string): boolean {
    return (/^[A-Z][A-Z\d_]*$/.test(name) || name.includes('__')) && this.has(name);
  }

  /**
   * A cheap test before parsing. Returns true if the text may set one of the keys. For `app.order-topic`, it
   * searches for `order`, because that word is the same in all spellings of the key.
   */
  mayBeSetIn(text: string): boolean {
    return this.#firstWords?.test(text) === true;
  }
}

/**
 * Returns the same key for `app.orderTopic`, `app.order-topic[0]` and `APP_ORDER_TOPIC`, as in Spring's
 * relaxed binding.
 */
export function normaliseKey(key: string): string {
  return key.replace(/\[\d+\]|[-_.:]/g, '').toLowerCase();
}
