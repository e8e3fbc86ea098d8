/**
 * Reads and writes the zigzag varints inside records. Values are numbers and are exact below 2^52. Request
 * and response fields use `bytes.ts` instead.
 */
import { RecordError } from './recordBatch.ts';

/** Reads a buffer sequentially. Every method throws RecordError if too few bytes remain. */
export class VarintReader {
  readonly #buffer: Buffer;
  #position = 0;
  #end: number;

  constructor(buffer: Buffer) {
    this.#buffer = buffer;
    this.#end = buffer.length;
  }

  get remaining(): number {
    return this.#end - this.#position;
  }

  /**
   * Limits the reader to the next `length` bytes. Pass the result to `widen` to restore the previous limit.
   */
  narrow(length: number): number {
    const end = this.#end;
    this.skip(length);
    this.#end = this.#position;
    this.#position -= length;
    return end;
  }

  widen(end: number): void {
    this.#end = end;
  }

  get position(): number {
    return this.#position;
  }

  /** Returns to an earlier `position`. */
  rewind(position: number): void {
    this.#position = position;
  }

  /** Reads a 32-bit zigzag varint. */
  varint(): number {
    const value = this.varlong();
    if (value < -0x80000000 || value > 0x7fffffff) throw RecordError.invalid('Varint does not fit 32 bits');
    return value;
  }

  /** Reads a 64-bit zigzag varint. The result is rounded if its magnitude is 2^52 or more. */
  varlong(): number {
    // Most lengths and deltas have one or two bytes, which need no floating-point arithmetic.
    const first = this.#position < this.#end ? (this.#buffer[this.#position] as number) : 128;
    if (first < 128) {
      this.#position++;
      return (first >>> 1) ^ -(first & 1);
    }
    const second = this.#position + 1 < this.#end ? (this.#buffer[this.#position + 1] as number) : 128;
    if (second >= 128) return this.#readLongVarint(first);
    this.#position += 2;
    return ((second << 6) | ((first & 127) >>> 1)) ^ -(first & 1);
  }

  #readLongVarint(first: number): number {
    let value = 0;
    let scale = 1;
    for (let length = 0; length < 10; length++) {
      const byte = this.#position < this.#end ? this.#buffer[this.#position++] : undefined;
      if (byte === undefined) throw RecordError.invalid('Record ends inside a varint');
      value += (byte & 127) * scale;
      if (byte < 128) return (first & 1) === 0 ? value / 2 : -(value + 1) / 2;
      scale *= 128;
    }
    throw RecordError.invalid('Varint is longer than 10 bytes');
  }

  /** Returns a view of the next `length` bytes, or null if the length is negative. */
  bytes(length: number): Buffer | null {
    if (length < 0) return null;
    this.skip(length);
    return this.#buffer.subarray(this.#position - length, this.#position);
  }

  /**
   * Like `bytes`, but decodes UTF-8. Returns `expected` without decoding if the bytes are that ASCII text.
   */
  text(length: number, expected = ''): string | null {
    if (length < 0) return null;
    const start = this.#position;
    this.skip(length);
    const isExpected = length === expected.length && hasAsciiAt(this.#buffer, start, expected);
    return isExpected ? expected : this.#buffer.toString('utf8', start, this.#position);
  }

  skip(length: number): void {
    if (length > this.remaining)
      throw RecordError.invalid(
        `Record field has length ${length}, but the remaining size is ${this.remaining}`,
      );
    this.#position += length;
  }
}

/**
 * Returns the largest timestamp delta of the records in [start, end), or -Infinity if there are none. This
 * loop runs for every produced record, and is several times faster than one that uses `VarintReader`.
 * @throws RecordError if the record lengths do not match the range
 */
export function scanMaxTimestampDelta(bytes: Buffer, start: number, end: number): number {
  let maxDelta = Number.NEGATIVE_INFINITY;
  let position = start;
  while (position < end) {
    let byte = bytes[position++] as number;
    let length = byte & 127;
    for (let shift = 7; byte > 127 && shift < 32; shift += 7) {
      byte = bytes[position++] as number;
      length |= (byte & 127) << shift;
    }
    const next = position + (length >> 1);
    // One byte of attributes precedes the delta, whose lowest bit is the sign.
    byte = bytes[position + 1] as number;
    position += 2;
    const isNegative = (byte & 1) === 1;
    let delta = (byte & 127) >> 1;
    for (let scale = 64; byte > 127; scale *= 128) {
      byte = bytes[position++] as number;
      delta += (byte & 127) * scale;
    }
    if (next < position || next > end) throw RecordError.invalid('Record has an invalid length');
    if (isNegative) delta = -delta - 1;
    if (delta > maxDelta) maxDelta = delta;
    position = next;
  }
  return maxDelta;
}

/** Writes into a buffer of exactly `size` bytes, from the position `start`. Only `reserve` enlarges it. */
export class VarintWriter {
  buffer: Buffer;
  #position: number;

  constructor(size: number, start = 0) {
    this.buffer = Buffer.alloc(size);
    this.#position = start;
  }

  get position(): number {
    return this.#position;
  }

  /** Ensures room for `length` more bytes. */
  reserve(length: number): void {
    if (this.#position + length <= this.buffer.length) return;
    const larger = Buffer.alloc(Math.max(this.#position + length, 2 * this.buffer.length));
    larger.set(this.buffer);
    this.buffer = larger;
  }

  /** Appends `length` bytes of `source` unchanged. */
  copy(source: Buffer, start: number, length: number): void {
    this.#position += source.copy(this.buffer, this.#position, start, start + length);
  }

  byte(value: number): void {
    this.buffer[this.#position++] = value;
  }

  varint(value: number): void {
    let rest = zigzag(value);
    for (; rest >= 128; rest = Math.floor(rest / 128)) this.byte((rest & 127) | 128);
    this.byte(rest);
  }

  /** Writes the length as a varint, followed by the bytes. Null is written as length -1. */
  bytes(value: Uint8Array | null): void {
    this.varint(value === null ? -1 : value.length);
    if (value === null) return;
    this.buffer.set(value, this.#position);
    this.#position += value.length;
  }

  /** Like `bytes`, but encodes a header name as UTF-8. A loop copies a short ASCII name fastest. */
  text(value: string): void {
    const length = utf8Length(value);
    this.varint(length);
    if (length > value.length) this.#position += this.buffer.write(value, this.#position);
    else for (let index = 0; index < length; index++) this.byte(value.charCodeAt(index));
  }
}

/** Like `Buffer.byteLength`, but avoids the native call for ASCII, which most header names are. */
export function utf8Length(text: string): number {
  for (let index = 0; index < text.length; index++)
    if (text.charCodeAt(index) > 0x7f) return Buffer.byteLength(text);
  return text.length;
}

/** Returns the encoded size of a varint in bytes. */
export function varintSize(value: number): number {
  let size = 1;
  for (let rest = zigzag(value); rest >= 128; rest = Math.floor(rest / 128)) size++;
  return size;
}

function hasAsciiAt(buffer: Buffer, start: number, text: string): boolean {
  for (let index = 0; index < text.length; index++) {
    const code = text.charCodeAt(index);
    if (code > 0x7f || code !== buffer[start + index]) return false;
  }
  return true;
}

function zigzag(value: number): number {
  return value < 0 ? -value * 2 - 1 : value * 2;
}
