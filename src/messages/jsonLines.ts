/**
 * Many messages as lines of JSON, each the same as `writeJsonLine` gives it. What is text in a message is
 * copied byte for byte, without a string in between: that takes a third of the time.
 */
import { isUtf8 } from 'node:buffer';
import { exactText } from './bytes.ts';
import { base64Json, quoted, type Written, writeJsonLine } from './jsonLine.ts';

/** Bytes that are looked at between two looks for room. */
const stretch = 16 * 1024;
/** `\u0000` for one byte. */
const longestEscape = 6;
const mostNames = 200;
const backslash = 0x5c;

/**
 * What a byte is to a text in JSON: as it is, a letter behind a backslash, a number, nothing a text has, or a
 * part of a character.
 */
const plain = 0;
const lettered = 1;
const numbered = 2;
const never = 3;
const character = 4;
const letters = Uint8Array.from({ length: 0x80 }, (_, byte) => {
  const [, letter] = JSON.stringify(String.fromCharCode(byte)).match(/^"\\([^u])"$/) ?? [];
  return letter?.charCodeAt(0) ?? 0;
});
const kinds = Uint8Array.from({ length: 0x100 }, (_, byte) => {
  if (byte >= 0x80) return character;
  if (exactText(Uint8Array.of(byte)) === undefined) return never;
  if (letters[byte] !== 0) return lettered;
  return byte < 0x20 || byte === 0x7f ? numbered : plain;
});

export class JsonLines {
  #bytes: Buffer = Buffer.allocUnsafeSlow(256 * 1024);
  #length = 0;
  /** Headers have the same few names in most topics. */
  readonly #names = new Map<string, Buffer>();

  add(record: Written): void {
    if (record.decoded !== undefined) {
      this.#copy(Buffer.from(`${writeJsonLine(record)}\n`));
      return;
    }
    const { partition, offset, timestamp, key, value, headers } = record;
    this.#ascii(
      `{"partition":${partition},"offset":${offset},"timestamp":${timestamp < 0 ? 'null' : timestamp},"key":`,
    );
    this.#part(key);
    this.#ascii(',"value":');
    this.#part(value);
    this.#ascii(',"headers":[');
    let separator = '[';
    for (const header of headers) {
      this.#ascii(separator);
      this.#copy(this.#nameOf(header.key));
      this.#ascii(',');
      this.#part(header.value);
      this.#ascii(']');
      separator = ',[';
    }
    this.#ascii(']}\n');
  }

  /** All lines since the last time. They hold until the next `add`. */
  take(): Buffer {
    const taken = this.#bytes.subarray(0, this.#length);
    this.#length = 0;
    return taken;
  }

  #nameOf(name: string): Buffer {
    const known = this.#names.get(name) ?? Buffer.from(quoted(name));
    if (this.#names.size >= mostNames) this.#names.clear();
    this.#names.set(name, known);
    return known;
  }

  /** Short texts sooner than by `Buffer.write`. */
  #ascii(text: string): void {
    this.#makeRoom(text.length);
    const out = this.#bytes;
    let length = this.#length;
    for (let at = 0; at < text.length; at++) out[length++] = text.charCodeAt(at);
    this.#length = length;
  }

  #copy(bytes: Uint8Array): void {
    this.#makeRoom(bytes.length);
    const out = this.#bytes;
    let length = this.#length;
    for (let at = 0; at < bytes.length; at++) out[length++] = bytes[at] as number;
    this.#length = length;
  }

  #part(bytes: Uint8Array | null): void {
    if (bytes === null) {
      this.#ascii('null');
      return;
    }
    const start = this.#length;
    this.#ascii('"');
    if (this.#text(bytes)) {
      this.#ascii('"');
      return;
    }
    this.#length = start;
    this.#copy(Buffer.from(base64Json(bytes)));
  }

  /** False for bytes that are no text; some of them may have been written then. */
  #text(bytes: Uint8Array): boolean {
    let isChecked = false;
    for (let at = 0; at < bytes.length; ) {
      const until = Math.min(bytes.length, at + stretch);
      this.#makeRoom((until - at) * longestEscape);
      const out = this.#bytes;
      let length = this.#length;
      while (at < until) {
        const byte = bytes[at] as number;
        const kind = kinds[byte];
        if (kind === plain || kind === lettered) {
          if (kind === lettered) out[length++] = backslash;
          out[length++] = kind === lettered ? (letters[byte] as number) : byte;
          at += 1;
          continue;
        }
        if (kind === never) return false;
        if (kind === character && !isChecked) {
          if (!isUtf8(bytes)) return false;
          isChecked = true;
        }
        const code = kind === numbered ? byte : unseen(bytes, at);
        if (code === undefined) {
          out[length++] = byte;
          at += 1;
        } else {
          length += out.write(`\\u${code.toString(16).padStart(4, '0')}`, length, 'latin1');
          at += code < 0x80 ? 1 : code < 0x800 ? 2 : 3;
        }
      }
      this.#length = length;
    }
    return true;
  }

  #makeRoom(length: number): void {
    if (this.#length + length <= this.#bytes.length) return;
    const larger = Buffer.allocUnsafeSlow(Math.max(this.#bytes.length * 2, this.#length + length));
    this.#bytes.copy(larger, 0, 0, this.#length);
    this.#bytes = larger;
  }
}

/**
 * What some programs take for the end of a line, and terminals for commands, if such a character begins here.
 */
function unseen(bytes: Uint8Array, at: number): number | undefined {
  const [first, second = 0, third = 0] = [bytes[at], bytes[at + 1], bytes[at + 2]];
  if (first === 0xc2 && second < 0xa0) return second;
  if (first === 0xe2 && second === 0x80 && (third === 0xa8 || third === 0xa9)) return 0x2000 + (third & 0x3f);
  return undefined;
}
