/**
 * Maps each key in the dirty range of a log to its last offset. Kafka stores hashes of the keys. This map
 * stores the keys as Latin-1 strings, so there are no collisions.
 */

/** The approximate memory of an entry, without the key's characters. */
const entryOverheadBytes = 64;

export class OffsetMap {
  /** The last offset that was scanned, or -1. Records after it must be retained. */
  latestOffset = -1;
  readonly #maxKeys: number;
  readonly #offsets = new Map<string, number>();
  #freeBytes: number;

  constructor(maxKeys: number, maxBytes = Number.POSITIVE_INFINITY) {
    this.#freeBytes = maxBytes;
    this.#maxKeys = maxKeys;
  }

  /** Returns false if the map is full. A later round then continues from this offset. */
  put(key: Buffer, offset: number): boolean {
    const keyText = key.toString('latin1');
    const { size } = this.#offsets;
    const isFull = size >= this.#maxKeys || this.#freeBytes <= 0;
    if (isFull && !this.#offsets.has(keyText)) return false;
    this.#offsets.set(keyText, offset);
    if (this.#offsets.size > size) this.#freeBytes -= key.length + entryOverheadBytes;
    return true;
  }

  /** Returns the last offset of the key, or -1 if it is not in the dirty range. */
  get(key: Buffer): number {
    return this.#offsets.get(key.toString('latin1')) ?? -1;
  }
}
