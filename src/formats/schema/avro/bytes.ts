/** Reads and writes Avro's binary primitives. The reader checks every length against the remaining bytes. */
import { SchemaError } from '../schema.ts';

export class AvroReader {
  readonly buffer: Buffer;
  #position = 0;

  constructor(bytes: Uint8Array) {
    this.buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  }

  get remaining(): number {
    return this.buffer.length - this.#position;
  }

  /** Skips bytes and returns the offset of the first one. */
  skip(length: number): number {
    const start = this.#position;
    if (length > this.remaining) {
      const missing = length - this.remaining;
      throw new SchemaError(`ends ${missing} ${missing === 1 ? 'byte' : 'bytes'} too early`);
    }
    this.#position += length;
    return start;
  }

  byte(): number {
    return this.buffer.readUInt8(this.skip(1));
  }

  /** Reads a long. Returns a bigint if the value is beyond 2^53. */
  long(): number | bigint {
    let low = 0;
    for (let weight = 1; weight < 2 ** 49; weight *= 128) {
      const byte = this.byte();
      low += (byte & 0x7f) * weight;
      if (byte < 0x80) return low % 2 === 0 ? low / 2 : -(low + 1) / 2;
    }
    let zigzag = BigInt(low);
    for (let shift = 49n; shift < 70n; shift += 7n) {
      const byte = this.byte();
      zigzag |= BigInt(byte & 0x7f) << shift;
      if (byte < 0x80) {
        const value = BigInt.asIntN(64, (zigzag >> 1n) ^ -(zigzag & 1n));
        return Number.isSafeInteger(Number(value)) ? Number(value) : value;
      }
    }
    throw new SchemaError('has a number of more than 10 bytes');
  }

  int(): number {
    const value = this.long();
    if (typeof value === 'bigint' || (value | 0) !== value)
      throw new SchemaError(`is ${value}, too large for an int`);
    return value;
  }

  /** Reads length-prefixed bytes. */
  bytes(): Buffer {
    const length = this.length();
    const start = this.skip(length);
    return this.buffer.subarray(start, start + length);
  }

  text(): string {
    const length = this.length();
    const start = this.skip(length);
    return this.buffer.toString('utf8', start, start + length);
  }

  length(): number {
    const length = Number(this.long());
    if (length < 0) throw new SchemaError(`has a length of ${length}`);
    return length;
  }
}

export class AvroWriter {
  #buffer = Buffer.allocUnsafe(256);
  #length = 0;

  get length(): number {
    return this.#length;
  }

  /** Discards everything that was written after this length. */
  truncate(length: number): void {
    this.#length = length;
  }

  /** Returns a copy of the written bytes. */
  toBytes(): Uint8Array {
    return new Uint8Array(this.#buffer.subarray(0, this.#length));
  }

  byte(byte: number): void {
    const offset = this.#grow(1);
    this.#buffer[offset] = byte;
  }

  long(value: number | bigint): void {
    if (typeof value === 'number' && Math.abs(value) < 2 ** 52) {
      let rest = value < 0 ? -2 * value - 1 : 2 * value;
      for (; rest > 0x7f; rest = Math.floor(rest / 128)) this.byte((rest % 128) | 0x80);
      this.byte(rest);
      return;
    }
    const bigValue = BigInt(value);
    let rest = BigInt.asUintN(64, (bigValue << 1n) ^ (bigValue >> 63n));
    for (; rest > 0x7fn; rest >>= 7n) this.byte(Number(rest & 0x7fn) | 0x80);
    this.byte(Number(rest));
  }

  float(value: number): void {
    const offset = this.#grow(4);
    this.#buffer.writeFloatLE(value, offset);
  }

  double(value: number): void {
    const offset = this.#grow(8);
    this.#buffer.writeDoubleLE(value, offset);
  }

  bytes(bytes: Buffer): void {
    this.long(bytes.length);
    this.fixed(bytes);
  }

  text(text: string): void {
    const sizeBytes = Buffer.byteLength(text);
    this.long(sizeBytes);
    const offset = this.#grow(sizeBytes);
    this.#buffer.write(text, offset);
  }

  fixed(bytes: Buffer): void {
    const offset = this.#grow(bytes.length);
    this.#buffer.set(bytes, offset);
  }

  #grow(length: number): number {
    const offset = this.#length;
    this.#length += length;
    if (this.#length > this.#buffer.length) {
      const newBuffer = Buffer.allocUnsafe(Math.max(this.#length, 2 * this.#buffer.length));
      newBuffer.set(this.#buffer);
      this.#buffer = newBuffer;
    }
    return offset;
  }
}
