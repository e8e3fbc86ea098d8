/**
 * Writes many messages as JSON lines, with the same output as `writeJsonLine`. Text is copied as bytes
 * without creating strings, which is three times faster.
 */
import { isUtf8 } from 'node:buffer';
import { decodeLosslessText } from '../bytes.ts';
import { base64Json, type JsonLineRecord, toJsonString, writeJsonLine } from './jsonLine.ts';

/** The number of bytes to process between capacity checks. */
const chunkBytes = 16 * 1024;
/** The maximum number of output bytes for one input byte, as in the escape `\u0000`. */
const maxEscapeBytes = 6;
const maxCachedNames = 200;
const backslash = 0x5c;
const zeroDigit = 0x30;

/**
 * The ways to write a byte in a JSON string:
 * - `plainByte`: unchanged.
 * - `shortEscape`: as an escape like `\n`.
 * - `unicodeEscape`: as a `\u` escape.
 * - `binaryByte`: not possible, because the byte indicates binary data.
 * - `multiByte`: as part of a multi-byte character.
 */
const plainByte = 0;
const shortEscape = 1;
const unicodeEscape = 2;
const binaryByte = 3;
const multiByte = 4;
const escapeLetters = Uint8Array.from({ length: 0x80 }, (_, byte) => {
  const [, letter] = JSON.stringify(String.fromCharCode(byte)).match(/^"\\([^u])"$/) ?? [];
  return letter?.charCodeAt(0) ?? 0;
});
const byteKinds = Uint8Array.from({ length: 0x100 }, (_, byte) => {
  if (byte >= 0x80) return multiByte;
  if (decodeLosslessText(Uint8Array.of(byte)) === undefined) return binaryByte;
  if (escapeLetters[byte] !== 0) return shortEscape;
  return byte < 0x20 || byte === 0x7f ? unicodeEscape : plainByte;
});

export class JsonLinesWriter {
  #bytes: Buffer = Buffer.allocUnsafeSlow(256 * 1024);
  #length = 0;
  /** Cached, because most topics use the same few header names. */
  readonly #names = new Map<string, Buffer>();

  add(record: JsonLineRecord): void {
    if (record.decoded !== undefined || record.transaction !== undefined) {
      this.#writeBytes(Buffer.from(`${writeJsonLine(record)}\n`));
      return;
    }
    const { partition, offset, timestamp, key, value, headers } = record;
    this.#writeAscii('{"partition":');
    this.#writeInteger(partition);
    this.#writeAscii(',"offset":');
    this.#writeInteger(offset);
    this.#writeAscii(',"timestamp":');
    if (timestamp < 0) this.#writeAscii('null');
    else this.#writeInteger(timestamp);
    this.#writeAscii(',"key":');
    this.#writeField(key);
    this.#writeAscii(',"value":');
    this.#writeField(value);
    this.#writeAscii(',"headers":[');
    let separator = '[';
    for (const header of headers) {
      this.#writeAscii(separator);
      this.#writeBytes(this.#encodeName(header.key));
      this.#writeAscii(',');
      this.#writeField(header.value);
      this.#writeAscii(']');
      separator = ',[';
    }
    this.#writeAscii(']}\n');
  }

  /** Like `add`, but the line starts with the field `topic`. */
  addWithTopic(record: JsonLineRecord & { readonly topic: string }): void {
    this.#writeAscii('{"topic":');
    this.#writeBytes(this.#encodeName(record.topic));
    const start = this.#length;
    this.add(record);
    // A comma replaces the opening brace of the other fields.
    this.#bytes.write(',', start);
  }

  /** Returns the lines that were added since the last call. The buffer is valid until the next `add`. */
  take(): Buffer {
    const taken = this.#bytes.subarray(0, this.#length);
    this.#length = 0;
    return taken;
  }

  #encodeName(name: string): Buffer {
    const cached = this.#names.get(name);
    if (cached !== undefined) return cached;
    const encoded = Buffer.from(toJsonString(name));
    if (this.#names.size >= maxCachedNames) this.#names.clear();
    this.#names.set(name, encoded);
    return encoded;
  }

  /** For short strings, this loop is faster than `Buffer.write`. */
  #writeAscii(text: string): void {
    this.#ensureCapacity(text.length);
    const out = this.#bytes;
    let length = this.#length;
    for (let index = 0; index < text.length; index++) out[length++] = text.charCodeAt(index);
    this.#length = length;
  }

  /** Writes the digits directly, because converting a large number to a string is slow. */
  #writeInteger(value: number): void {
    if (value < 0 || !Number.isSafeInteger(value)) {
      this.#writeAscii(String(value));
      return;
    }
    let digits = 1;
    for (let limit = 10; limit <= value; limit *= 10) digits++;
    this.#ensureCapacity(digits);
    const out = this.#bytes;
    const start = this.#length;
    this.#length += digits;
    for (let index = this.#length - 1, rest = value; index >= start; index--) {
      const quotient = Math.floor(rest / 10);
      out[index] = zeroDigit + (rest - quotient * 10);
      rest = quotient;
    }
  }

  #writeBytes(bytes: Uint8Array): void {
    this.#ensureCapacity(bytes.length);
    const out = this.#bytes;
    let length = this.#length;
    for (let index = 0; index < bytes.length; index++) out[length++] = bytes[index] as number;
    this.#length = length;
  }

  #writeField(bytes: Uint8Array | null): void {
    if (bytes === null) {
      this.#writeAscii('null');
      return;
    }
    const start = this.#length;
    this.#writeAscii('"');
    if (this.#writeText(bytes)) {
      this.#writeAscii('"');
      return;
    }
    this.#length = start;
    this.#writeBytes(Buffer.from(base64Json(bytes)));
  }

  /** Returns false if the bytes are not text. Some output may have been written by then. */
  #writeText(bytes: Uint8Array): boolean {
    let isUtf8Checked = false;
    for (let index = 0; index < bytes.length;) {
      const chunkEnd = Math.min(bytes.length, index + chunkBytes);
      this.#ensureCapacity((chunkEnd - index) * maxEscapeBytes);
      const out = this.#bytes;
      let length = this.#length;
      while (index < chunkEnd) {
        const byte = bytes[index] as number;
        const kind = byteKinds[byte];
        if (kind === plainByte || kind === shortEscape) {
          if (kind === shortEscape) out[length++] = backslash;
          out[length++] = kind === shortEscape ? (escapeLetters[byte] as number) : byte;
          index += 1;
          continue;
        }
        if (kind === binaryByte) return false;
        if (kind === multiByte && !isUtf8Checked) {
          if (!isUtf8(bytes)) return false;
          isUtf8Checked = true;
        }
        const code = kind === unicodeEscape ? byte : unsafeCodePointAt(bytes, index);
        if (code === undefined) {
          out[length++] = byte;
          index += 1;
        } else {
          length += out.write(`\\u${code.toString(16).padStart(4, '0')}`, length, 'latin1');
          index += code < 0x80 ? 1 : code < 0x800 ? 2 : 3;
        }
      }
      this.#length = length;
    }
    return true;
  }

  #ensureCapacity(length: number): void {
    if (this.#length + length <= this.#bytes.length) return;
    const larger = Buffer.allocUnsafeSlow(Math.max(this.#bytes.length * 2, this.#length + length));
    this.#bytes.copy(larger, 0, 0, this.#length);
    this.#bytes = larger;
  }
}

/**
 * Returns the code point at `index` if some programs treat it as a line ending or terminals treat it as a
 * command.
 */
function unsafeCodePointAt(bytes: Uint8Array, index: number): number | undefined {
  const [first, second = 0, third = 0] = [bytes[index], bytes[index + 1], bytes[index + 2]];
  if (first === 0xc2 && second < 0xa0) return second;
  if (first === 0xe2 && second === 0x80 && (third === 0xa8 || third === 0xa9)) return 0x2000 + (third & 0x3f);
  return undefined;
}
