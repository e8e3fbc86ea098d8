/**
 * Maps each key in the dirty range of a log to its last offset. Kafka stores hashes of the keys. This map
 * stores the keys, so there are no collisions. It is a hash table in two buffers, because the strings of a
 * `Map` would make the JavaScript heap grow to several times their size.
 */
import { crc32c } from '../../../formats/protocol/crc32c.ts';

/** An entry has the offset as a 64-bit float, then the key's length, and then the key. */
const lengthField = 8;
const keyField = 12;
const emptySlot = -1;
const initialSlotCount = 16;
/** The position of each entry must fit into a slot. */
const defaultMaxBytes = 2 ** 30;

export class OffsetMap {
  /** The last offset that was scanned, or -1. Records after it must be retained. */
  latestOffset = -1;
  readonly #maxKeys: number;
  readonly #maxBytes: number;
  #entries = Buffer.alloc(0);
  #usedBytes = 0;
  #keyCount = 0;
  /** The positions of the entries, with linear probing. At least half of the slots are empty. */
  #slots = new Int32Array(initialSlotCount).fill(emptySlot);

  /** @param maxBytes limits the entries, but the first key always fits */
  constructor(maxKeys: number, maxBytes = defaultMaxBytes) {
    this.#maxKeys = maxKeys;
    this.#maxBytes = maxBytes;
  }

  /** Returns false if the map is full. A later round then continues from this offset. */
  put(key: Buffer, offset: number): boolean {
    const slot = this.#findSlot(key);
    let position = this.#slots[slot] ?? emptySlot;
    if (position === emptySlot) {
      const exceedsBytes = this.#keyCount > 0 && this.#usedBytes + keyField + key.length > this.#maxBytes;
      if (exceedsBytes || this.#keyCount >= this.#maxKeys) return false;
      position = this.#addEntry(key);
      this.#slots[slot] = position;
      if (this.#keyCount * 2 > this.#slots.length) this.#growSlots();
    }
    this.#entries.writeDoubleLE(offset, position);
    return true;
  }

  /** Returns the last offset of the key, or -1 if it is not in the dirty range. */
  get(key: Buffer): number {
    const position = this.#slots[this.#findSlot(key)] ?? emptySlot;
    return position === emptySlot ? -1 : this.#entries.readDoubleLE(position);
  }

  /** Returns the slot with the key, or the empty slot in which it belongs. */
  #findSlot(key: Buffer): number {
    const mask = this.#slots.length - 1;
    for (let slot = crc32c(key) & mask; ; slot = (slot + 1) & mask) {
      const position = this.#slots[slot] ?? emptySlot;
      if (
        position === emptySlot ||
        key.compare(this.#entries, position + keyField, this.#entryEnd(position)) === 0
      )
        return slot;
    }
  }

  #entryEnd(position: number): number {
    return position + keyField + this.#entries.readUInt32LE(position + lengthField);
  }

  #addEntry(key: Buffer): number {
    const position = this.#usedBytes;
    this.#usedBytes += keyField + key.length;
    this.#keyCount += 1;
    if (this.#usedBytes > this.#entries.length) {
      const capacityBytes = Math.max(this.#usedBytes, Math.min(this.#usedBytes * 2, this.#maxBytes));
      const grown = Buffer.allocUnsafeSlow(capacityBytes);
      this.#entries.copy(grown);
      this.#entries = grown;
    }
    this.#entries.writeUInt32LE(key.length, position + lengthField);
    key.copy(this.#entries, position + keyField);
    return position;
  }

  #growSlots(): void {
    this.#slots = new Int32Array(this.#slots.length * 2).fill(emptySlot);
    for (let position = 0; position < this.#usedBytes; position = this.#entryEnd(position)) {
      const key = this.#entries.subarray(position + keyField, this.#entryEnd(position));
      this.#slots[this.#findSlot(key)] = position;
    }
  }
}
