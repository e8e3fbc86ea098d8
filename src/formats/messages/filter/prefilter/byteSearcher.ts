/**
 * Searches for several byte patterns in one pass, without allocating memory. A pattern of n bytes contains
 * n - 1 pairs of adjacent bytes, so the search reads only one pair in every n - 1 bytes.
 */

/** The allowed bytes at each position. */
export type BytePattern = readonly (readonly number[])[];

export const minPatternBytes = 2;
/** The number of bits in an entry of the table. */
const maxStride = 16;

export class ByteSearcher {
  readonly #patterns: readonly BytePattern[];
  readonly #stride: number;
  /** For each pair of bytes, bit n is set if a pattern has that pair at position n. */
  readonly #pairPositions = new Uint16Array(256 * 256);
  #last: { readonly bytes: Uint8Array; readonly view: DataView } | undefined;

  /** @param patterns each has at least `minPatternBytes` */
  constructor(patterns: readonly BytePattern[]) {
    this.#patterns = patterns;
    this.#stride = Math.min(maxStride, ...patterns.map(({ length }) => length - 1));
    for (const pattern of patterns)
      for (let position = 0; position < this.#stride; position++) this.#addPairs(pattern, position);
  }

  /** Returns true if `bytes[start, end)` contains a pattern. */
  test(bytes: Uint8Array, start: number, end: number): boolean {
    const stride = this.#stride;
    const table = this.#pairPositions;
    const view = this.#getView(bytes);
    for (let index = start + stride; index < end; index += stride) {
      index = skipUnknownPairs(view, table, index, end, stride);
      if (index >= end) break;
      let positions = table[view.getUint16(index - 1, true)] as number;
      while (positions !== 0) {
        const position = 31 - Math.clz32(positions);
        if (this.#matchesAt(bytes, index - 1 - position, end)) return true;
        positions ^= 1 << position;
      }
    }
    return false;
  }

  /** A view reads a pair in one step. All records of a batch share it. */
  #getView(bytes: Uint8Array): DataView {
    if (this.#last?.bytes !== bytes)
      this.#last = { bytes, view: new DataView(bytes.buffer, bytes.byteOffset, bytes.length) };
    return this.#last.view;
  }

  #addPairs(pattern: BytePattern, position: number): void {
    for (const first of pattern[position] ?? []) {
      for (const second of pattern[position + 1] ?? []) {
        const pair = first | (second << 8);
        this.#pairPositions[pair] = (this.#pairPositions[pair] ?? 0) | (1 << position);
      }
    }
  }

  #matchesAt(bytes: Uint8Array, start: number, end: number): boolean {
    for (const pattern of this.#patterns) {
      if (start + pattern.length > end) continue;
      let count = 0;
      while (count < pattern.length && pattern[count]?.includes(bytes[start + count] as number)) count++;
      if (count === pattern.length) return true;
    }
    return false;
  }
}

/** Returns the index of the next pair that is in the table. V8 optimizes a loop without calls much better. */
function skipUnknownPairs(
  view: DataView,
  table: Uint16Array,
  start: number,
  end: number,
  stride: number,
): number {
  let index = start;
  while (index < end && table[view.getUint16(index - 1, true)] === 0) index += stride;
  return index;
}
