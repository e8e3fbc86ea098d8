/**
 * A reader and a writer for Kafka's big-endian primitive types. The reader checks every length and count
 * against the remaining bytes.
 */

/** Thrown for bytes that violate the protocol and for values that it cannot encode. */
export class ProtocolError extends Error {
  override readonly name = 'ProtocolError';
}

/** Kafka's string form of the all-zero UUID, which means no ID. */
export const zeroUuid = 'AAAAAAAAAAAAAAAAAAAAAA';

const twoTo32 = 2 ** 32;
const maxStringBytes = 0x7fff;
const maxInt64Bytes = Buffer.from('7fffffffffffffff', 'hex');
const minInt64Bytes = Buffer.from('8000000000000000', 'hex');

/**
 * Returns true if a decoded int64 is exact: a safe integer, Infinity for Long.MAX_VALUE, or -Infinity for
 * Long.MIN_VALUE. Only a request can contain other values. They are rounded, so a handler may compare them,
 * but must neither store nor return them.
 */
export function isExactInt64(value: number): boolean {
  return Number.isSafeInteger(value) || Math.abs(value) === Number.POSITIVE_INFINITY;
}

/** Reads a buffer sequentially. Returned bytes are views of that buffer. */
export class Reader {
  readonly #buffer: Buffer;
  #position: number;
  #roundsInt64 = false;

  constructor(buffer: Buffer, position = 0) {
    this.#buffer = buffer;
    this.#position = position;
  }

  /** Returns a reader that accepts every int64, so that a large value affects only its part of a request. */
  static forRequest(frame: Buffer): Reader {
    const reader = new Reader(frame);
    reader.#roundsInt64 = true;
    return reader;
  }

  /** Returns an independent reader at the same position, for lookahead. */
  clone(): Reader {
    return new Reader(this.#buffer, this.#position);
  }

  get remaining(): number {
    return this.#buffer.length - this.#position;
  }

  int8(): number {
    return this.#buffer.readInt8(this.#take(1));
  }

  boolean(): boolean {
    return this.int8() !== 0;
  }

  int16(): number {
    return this.#buffer.readInt16BE(this.#take(2));
  }

  uint16(): number {
    return this.#buffer.readUInt16BE(this.#take(2));
  }

  int32(): number {
    return this.#buffer.readInt32BE(this.#take(4));
  }

  /** Throws if the result would not be exact (see `isExactInt64`), unless this is a reader `forRequest`. */
  int64(): number {
    const position = this.#take(8);
    const value = this.#buffer.readInt32BE(position) * twoTo32 + this.#buffer.readUInt32BE(position + 4);
    if (Number.isSafeInteger(value)) return value;
    const bytes = this.#buffer.subarray(position, position + 8);
    if (bytes.equals(maxInt64Bytes)) return Number.POSITIVE_INFINITY;
    if (bytes.equals(minInt64Bytes)) return Number.NEGATIVE_INFINITY;
    if (this.#roundsInt64) return value;
    throw new ProtocolError(`${bytes.readBigInt64BE()} is not a safe integer`);
  }

  float64(): number {
    return this.#buffer.readDoubleBE(this.#take(8));
  }

  /** Reads a UUID in Kafka's string form of 22 base64url characters. */
  uuid(): string {
    const position = this.#take(16);
    return this.#buffer.toString('base64url', position, position + 16);
  }

  /** Reads an unsigned varint of up to 32 bits. */
  unsignedVarint(): number {
    let value = 0;
    for (let shift = 0; shift < 28; shift += 7) {
      const byte = this.#buffer[this.#take(1)] as number;
      value |= (byte & 0x7f) << shift;
      if (byte < 0x80) return value;
    }
    const last = this.#buffer[this.#take(1)] as number;
    if (last > 0x0f) throw new ProtocolError('a varint is longer than 32 bits');
    return value + last * 2 ** 28;
  }

  /** Returns a view of the next bytes without copying them. */
  view(length: number): Buffer {
    const position = this.#take(length);
    return this.#buffer.subarray(position, position + length);
  }

  string(length: number): string {
    if (length > maxStringBytes) throw new ProtocolError(`a string of ${length} bytes is too long`);
    const position = this.#take(length);
    return this.#buffer.toString('utf8', position, position + length);
  }

  skip(length: number): void {
    this.#take(length);
  }

  /** Checks an element count against the remaining bytes. Every element takes at least one byte. */
  count(count: number): number {
    if (count > this.remaining)
      throw new ProtocolError(`${count} elements declared, ${this.remaining} bytes left`);
    return count;
  }

  #take(length: number): number {
    const position = this.#position;
    if (length < 0 || length > this.#buffer.length - position) {
      throw new ProtocolError(`${length} bytes expected, ${this.#buffer.length - position} left`);
    }
    this.#position = position + length;
    return position;
  }
}

/**
 * Writes sequentially into chunks. Large buffers become parts of the result without being copied, so records
 * go from the log to the socket with no copy.
 */
export class Writer {
  readonly #parts: Buffer[] = [];
  #chunk: Buffer = Buffer.allocUnsafe(256);
  #start = 0;
  #position = 0;
  #flushedBytes = 0;

  /** The number of bytes written so far. */
  get length(): number {
    return this.#flushedBytes + this.#position - this.#start;
  }

  int8(value: number): void {
    if (value !== (value << 24) >> 24) throw outOfRange(value, 'int8');
    const position = this.#reserve(1);
    this.#chunk[position] = value;
  }

  boolean(value: boolean): void {
    this.int8(value ? 1 : 0);
  }

  int16(value: number): void {
    if (value !== (value << 16) >> 16) throw outOfRange(value, 'int16');
    const position = this.#reserve(2);
    this.#chunk.writeInt16BE(value, position);
  }

  uint16(value: number): void {
    if (value !== (value & 0xffff)) throw outOfRange(value, 'uint16');
    const position = this.#reserve(2);
    this.#chunk.writeUInt16BE(value, position);
  }

  int32(value: number): void {
    if (value !== (value | 0)) throw outOfRange(value, 'int32');
    const position = this.#reserve(4);
    this.#chunk.writeInt32BE(value, position);
  }

  /** Throws if the value is not exact (see `isExactInt64`). */
  int64(value: number): void {
    if (!Number.isSafeInteger(value)) {
      if (!isExactInt64(value)) throw new ProtocolError(`${value} is not a safe integer`);
      this.bytes(value > 0 ? maxInt64Bytes : minInt64Bytes);
      return;
    }
    const high = Math.floor(value / twoTo32);
    const position = this.#reserve(8);
    this.#chunk.writeInt32BE(high, position);
    this.#chunk.writeUInt32BE(value - high * twoTo32, position + 4);
  }

  float64(value: number): void {
    const position = this.#reserve(8);
    this.#chunk.writeDoubleBE(value, position);
  }

  uuid(value: string): void {
    const position = this.#reserve(16);
    if (value.length !== 22 || this.#chunk.write(value, position, 16, 'base64url') !== 16) {
      throw new ProtocolError(`"${value}" is not a uuid`);
    }
  }

  unsignedVarint(value: number): void {
    if (value !== value >>> 0) throw outOfRange(value, 'varint');
    let position = this.#reserve(5);
    let rest = value;
    for (; rest > 0x7f; rest >>>= 7) this.#chunk[position++] = (rest & 0x7f) | 0x80;
    this.#chunk[position++] = rest;
    this.#position = position;
  }

  /** Writes a string without its length prefix. `byteLength` is its length in UTF-8. */
  string(value: string, byteLength: number): void {
    if (byteLength > maxStringBytes) throw new ProtocolError(`a string of ${byteLength} bytes is too long`);
    const position = this.#reserve(byteLength);
    this.#chunk.write(value, position, byteLength, 'utf8');
  }

  /** Copies a small buffer and references a large one. A large buffer must not change until it is sent. */
  bytes(value: Buffer): void {
    if (value.length <= 512) {
      const position = this.#reserve(value.length);
      value.copy(this.#chunk, position);
    } else {
      this.#flushChunk();
      this.#parts.push(value);
      this.#flushedBytes += value.length;
    }
  }

  /** Appends the contents of another writer. */
  append(other: Writer): void {
    for (const part of other.finish()) this.bytes(part);
  }

  /** Returns the parts in order. The writer must not be used afterward. */
  finish(): readonly Buffer[] {
    this.#flushChunk();
    return this.#parts;
  }

  /** Reserves `length` contiguous bytes and returns their position. */
  #reserve(length: number): number {
    if (this.#chunk.length - this.#position < length) {
      const nextChunkBytes = Math.min(2 * this.#chunk.length, 65_536);
      this.#flushChunk();
      this.#chunk = Buffer.allocUnsafe(Math.max(nextChunkBytes, length));
      this.#start = 0;
      this.#position = 0;
    }
    const position = this.#position;
    this.#position = position + length;
    return position;
  }

  #flushChunk(): void {
    if (this.#position === this.#start) return;
    this.#parts.push(this.#chunk.subarray(this.#start, this.#position));
    this.#flushedBytes += this.#position - this.#start;
    this.#start = this.#position;
  }
}

function outOfRange(value: number, type: string): ProtocolError {
  return new ProtocolError(`${value} does not fit ${type}`);
}
