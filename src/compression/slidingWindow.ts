/**
 * The LZ77 parts that snappy and lz4 share: a bounds-checked output buffer for literals and back-references,
 * and a match finder.
 */

/** An output buffer that grows up to a limit. */
export class WindowOutput {
  readonly #limit: number;
  #buffer: Buffer;
  #length = 0;

  /** @param sizeHint the initial capacity, capped at `limit` */
  constructor(limit: number, sizeHint: number) {
    this.#limit = limit;
    this.#buffer = Buffer.allocUnsafe(Math.min(limit, Math.max(64, sizeHint)));
  }

  get length(): number {
    return this.#length;
  }

  /** A view of the bytes written so far. */
  get bytes(): Buffer {
    return this.#buffer.subarray(0, this.#length);
  }

  literal(source: Buffer, start: number, length: number): void {
    if (length > source.length - start) throw new RangeError('Compressed data ends inside a literal');
    this.#ensureCapacity(length);
    this.#length += source.copy(this.#buffer, this.#length, start, start + length);
  }

  /** Copies `length` bytes from `distance` bytes back. The ranges may overlap, which repeats a pattern. */
  copy(distance: number, length: number): void {
    if (distance < 1 || distance > this.#length)
      throw new RangeError('Compressed data refers to a position before its start');
    this.#ensureCapacity(length);
    const buffer = this.#buffer;
    let to = this.#length;
    this.#length += length;
    if (distance >= length) {
      buffer.copyWithin(to, to - distance, to - distance + length);
      return;
    }
    for (let from = to - distance; to < this.#length; from++, to++) buffer[to] = buffer[from] ?? 0;
  }

  #ensureCapacity(length: number): void {
    const requiredBytes = this.#length + length;
    if (requiredBytes > this.#limit) throw new RangeError(`Decompressed data exceeds ${this.#limit} bytes`);
    if (requiredBytes <= this.#buffer.length) return;
    const largerBuffer = Buffer.allocUnsafe(
      Math.min(this.#limit, Math.max(requiredBytes, this.#buffer.length * 2)),
    );
    this.#buffer.copy(largerBuffer, 0, 0, this.#length);
    this.#buffer = largerBuffer;
  }
}

/**
 * Receives a match: the literals [literalStart, matchStart), followed by `length` bytes copied from
 * `distance` bytes back.
 */
type OnMatch = (literalStart: number, matchStart: number, length: number, distance: number) => void;

/** The largest distance that both formats can encode. */
const maxDistance = 65_535;
const minMatchLength = 4;
/** An lz4 block must end with literals. No match may start in the last 12 bytes or cover the last 5. */
const matchFreeTailBytes = 12;
const literalTailBytes = 5;
const hashBits = 13;

/**
 * Finds matches in `source[start, end)` greedily, using a hash of four bytes. Returns the start of the
 * trailing literals.
 */
export function forEachMatch(source: Buffer, start: number, end: number, onMatch: OnMatch): number {
  const lastPositionByHash = new Int32Array(1 << hashBits).fill(-1);
  let literalStart = start;
  let position = start;
  while (position <= end - matchFreeTailBytes) {
    const word = source.readInt32LE(position);
    const hash = Math.imul(word, 0x9e3779b1) >>> (32 - hashBits);
    const candidate = lastPositionByHash[hash] ?? -1;
    lastPositionByHash[hash] = position;
    if (candidate < 0 || position - candidate > maxDistance || source.readInt32LE(candidate) !== word) {
      position++;
      continue;
    }
    let length = minMatchLength;
    while (
      position + length < end - literalTailBytes &&
      source[candidate + length] === source[position + length]
    )
      length++;
    onMatch(literalStart, position, length, position - candidate);
    position += length;
    literalStart = position;
  }
  return literalStart;
}
