/** A map with a maximum size. At the limit, it removes the entry that was set least recently. */
export class BoundedMap<Key, Value> extends Map<Key, Value> {
  readonly #maxSize: number;

  constructor(maxSize: number) {
    super();
    this.#maxSize = maxSize;
  }

  override set(key: Key, value: Value): this {
    this.delete(key);
    if (this.size >= this.#maxSize) this.delete(this.keys().next().value as Key);
    return super.set(key, value);
  }

  /** Returns the value of `key`, which it creates if necessary. Only the creation counts as setting it. */
  getOrCreate(key: Key, create: () => Value): Value {
    const existing = this.get(key);
    if (existing !== undefined) return existing;
    const created = create();
    this.set(key, created);
    return created;
  }
}
