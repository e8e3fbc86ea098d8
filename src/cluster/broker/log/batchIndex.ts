/**
 * A sparse index of a segment's batches, with one entry per 4 KB. A lookup returns an entry at or shortly
 * before the target, and the segment scans batch headers from there. Entries live in one typed array, so
 * millions of batches add no garbage collection work.
 */

/** The number of values per entry: offset, location, and the largest timestamp before the entry. */
const stride = 3;
const offsetField = 0;
const locationField = 1;
const timestampField = 2;
/**
 * An extent is a contiguous range of a segment's bytes (see `Extent` in `segment.ts`). A location is encoded
 * as extent * 2^32 + position, so that locations can be compared as numbers.
 */
const extentUnit = 0x100000000;

/** The distance between two entries. The first batch of each extent is also indexed. */
export const indexIntervalBytes = 4096;

export class BatchIndex {
  #entries = new Float64Array(0);
  #length = 0;

  get length(): number {
    return this.#length;
  }

  /** The allocated size, including unused capacity. */
  get byteLength(): number {
    return this.#entries.byteLength;
  }

  /**
   * Adds the batch with base offset `offset` at `position` in extent number `extent`. Batches must be added
   * in order.
   * @param maxTimestampBefore the largest timestamp of the segment's earlier batches, or -Infinity if there
   * are none
   */
  add(offset: number, extent: number, position: number, maxTimestampBefore: number): void {
    const start = this.#length * stride;
    if (start === this.#entries.length) {
      const grown = new Float64Array(Math.max(stride, start * 2));
      grown.set(this.#entries);
      this.#entries = grown;
    }
    this.#entries[start + offsetField] = offset;
    this.#entries[start + locationField] = extent * extentUnit + position;
    this.#entries[start + timestampField] = maxTimestampBefore;
    this.#length++;
  }

  /** Keeps only the first `length` entries. */
  truncate(length: number): void {
    this.#length = Math.min(this.#length, length);
  }

  offset(entry: number): number {
    return this.#field(entry, offsetField);
  }

  extent(entry: number): number {
    return Math.floor(this.#field(entry, locationField) / extentUnit);
  }

  position(entry: number): number {
    return this.#field(entry, locationField) % extentUnit;
  }

  maxTimestampBefore(entry: number): number {
    return this.#field(entry, timestampField);
  }

  /** Returns the last entry whose batch starts at or before `offset`, or 0 if there is none. */
  floorOffset(offset: number): number {
    return this.#lastWhere((entry) => this.offset(entry) <= offset);
  }

  /** Returns the last entry that is at or before both the given location and `offset`. */
  floorLocation(extent: number, position: number, offset: number): number {
    const location = extent * extentUnit + position;
    return this.#lastWhere(
      (entry) => this.#field(entry, locationField) <= location && this.offset(entry) <= offset,
    );
  }

  /**
   * Returns the index entry at which the search for `timestamp` starts. This is the last entry for which all
   * earlier batches are older than `timestamp`.
   */
  floorTimestamp(timestamp: number): number {
    return this.#lastWhere((entry) => this.maxTimestampBefore(entry) < timestamp);
  }

  #field(entry: number, field: number): number {
    return this.#entries[entry * stride + field] ?? 0;
  }

  /**
   * Returns the last entry for which `predicate` is true, using binary search. All entries for which it is
   * true must come before the others.
   */
  #lastWhere(predicate: (entry: number) => boolean): number {
    let low = 0;
    let high = this.#length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (predicate(middle)) low = middle + 1;
      else high = middle;
    }
    return Math.max(0, low - 1);
  }
}
