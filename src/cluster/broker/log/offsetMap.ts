/**
 * Maps each key in the dirty range of a log to its last offset. Kafka stores hashes of the keys. This map
 * stores the keys as Latin-1 strings, so there are no collisions.
 */

export class OffsetMap {
  /** The last offset that was scanned, or -1. Records after it must be retained. */
  latestOffset = -1;
  readonly #maxKeys: number;
  readonly #offsets = new Map<string, number>();

  constructor(maxKeys: number) {
    this.#maxKeys = maxKeys;
  }

  /** Returns false if the map is full. A later round then continues from this offset. */
  put(key: Buffer, offset: number): boolean {
    const keyText = key.toString('latin1');
    if (this.#offsets.size >= this.#maxKeys && !this.#offsets.has(keyText)) return false;
    this.#offsets.set(keyText, offset);
    return true;
  }

  /** Returns the last offset of the key, or -1 if it is not in the dirty range. */
  get(key: Buffer): number {
    return this.#offsets.get(key.toString('latin1')) ?? -1;
  }
}
