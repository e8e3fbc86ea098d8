/**
 * The LZ77 parts that snappy and lz4 share: a bounds-checked output buffer for literals and back-references,
 * and a match finder.
 */

/** Below this length, a loop is faster than a call of the native copy. */
const minNativeCopyBytes = 96;
/** The loop copies this many bytes in each step, so it can write beyond the requested length. */
const stepBytes = 8;
const maxSpareBytes = 2 * 1024 * 1024;

const unsharedMemory = new WeakSet<ArrayBufferLike>();
let spare: Buffer | undefined;

/** Lets the next `WindowOutput` reuse the memory of these `bytes`. No view of them may be used afterward. */
export function releaseOutput({ buffer }: Buffer): void {
  if (unsharedMemory.has(buffer) && buffer.byteLength <= maxSpareBytes) spare = Buffer.from(buffer);
}

/** An output buffer that grows up to a limit. */
export class WindowOutput {
  readonly #source: Buffer;
  readonly #sourceView: DataView;
  readonly #limit: number;
  #buffer: Buffer;
  #view: DataView;
  /** The length up to which a write needs no further check. */
  #capacity = 0;
  #length = 0;

  /** @param source the compressed data, which contains the literals */
  constructor(source: Buffer, limit: number) {
    this.#source = source;
    this.#sourceView = toDataView(source);
    this.#limit = limit;
    this.#buffer = spare ?? allocate(Math.min(limit, source.length * 4));
    spare = undefined;
    this.#view = toDataView(this.#buffer);
    this.#capacity = Math.min(limit, this.#buffer.length - stepBytes);
  }

  get length(): number {
    return this.#length;
  }

  /** A view of the bytes written so far. */
  get bytes(): Buffer {
    return this.#buffer.subarray(0, this.#length);
  }

  /** Copies `length` bytes of the source, which must end at or before `blockEnd`. */
  literal(start: number, length: number, blockEnd: number): void {
    const end = start + length;
    if (end > blockEnd) throw new RangeError('Compressed data ends inside a literal');
    const to = this.#extend(length);
    if (length < minNativeCopyBytes && end + stepBytes <= blockEnd)
      copyInSteps(this.#sourceView, start, this.#view, to, length);
    else this.#source.copy(this.#buffer, to, start, end);
  }

  /** Copies `length` bytes from `distance` bytes back. The ranges may overlap, which repeats a pattern. */
  copy(distance: number, length: number): void {
    if (distance < 1 || distance > this.#length)
      throw new RangeError('Compressed data refers to a position before its start');
    const to = this.#extend(length);
    if (length < minNativeCopyBytes && distance >= stepBytes)
      copyInSteps(this.#view, to - distance, this.#view, to, length);
    else repeat(this.#buffer, to - distance, to, to + length);
  }

  /** Returns the position of the added bytes. */
  #extend(length: number): number {
    const start = this.#length;
    if (start + length > this.#capacity) this.#grow(start + length);
    this.#length = start + length;
    return start;
  }

  #grow(requiredBytes: number): void {
    if (requiredBytes > this.#limit) throw new RangeError(`Decompressed data exceeds ${this.#limit} bytes`);
    this.#capacity = Math.min(this.#limit, Math.max(requiredBytes, this.#capacity * 2));
    const largerBuffer = allocate(this.#capacity);
    this.#buffer.copy(largerBuffer, 0, 0, this.#length);
    this.#buffer = largerBuffer;
    this.#view = toDataView(largerBuffer);
  }
}

function allocate(capacity: number): Buffer {
  const bytes = Buffer.allocUnsafe(capacity + stepBytes);
  // A small buffer shares Node's pool with other data.
  if (bytes.length === bytes.buffer.byteLength) unsharedMemory.add(bytes.buffer);
  return bytes;
}

function copyInSteps(source: DataView, from: number, target: DataView, to: number, length: number): void {
  for (let done = 0; done < length; done += stepBytes) {
    target.setInt32(to + done, source.getInt32(from + done, true), true);
    target.setInt32(to + done + 4, source.getInt32(from + done + 4, true), true);
  }
}

/** Fills `[start, end)` with the pattern `[from, start)`. Each copy doubles the pattern. */
function repeat(buffer: Buffer, from: number, start: number, end: number): void {
  for (let to = start; to < end; to += to - from) buffer.copyWithin(to, from, Math.min(to, from + end - to));
}

function toDataView({ buffer, byteOffset, length }: Buffer): DataView {
  return new DataView(buffer, byteOffset, length);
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
