/**
 * Reads JSON lines directly from their bytes, in a third less time than `readJsonLine`. It accepts
 * only the most common lines: those that `JsonLinesWriter` writes for text, with any members omitted except
 * `value`. All other lines, including invalid ones, are left to `readJsonLine`.
 */
import type { MessageToSend, RecordHeader } from './message.ts';

const quote = 0x22;
const backslash = 0x5c;
const zeroDigit = 0x30;
/** Any number with this many digits is a safe integer. */
const maxDigits = 15;
/** The unescaped byte for each escape letter, or 0. The escape `\u` is not supported. */
const escapedBytes = new Uint8Array(0x100);
for (const letter of '"\\/bfnrt')
  escapedBytes[letter.charCodeAt(0)] = (JSON.parse(`"\\${letter}"`) as string).charCodeAt(0);

export class JsonLineScanner {
  readonly #block: Buffer;
  /** The unescaped strings of all lines. Keys and values are views of this buffer. */
  readonly #output: Buffer;
  #outputLength = 0;
  #position = 0;
  /** False after the first unexpected byte of a line. The results of the methods are then meaningless. */
  #isAccepted = true;
  /** The last header name at each index, with its JSON bytes as Latin-1. Most lines repeat the names. */
  readonly #headerNames: { readonly name: string; readonly json: string }[] = [];

  /** @param block lines in valid UTF-8 */
  constructor(block: Buffer) {
    this.#block = block;
    this.#output = Buffer.allocUnsafe(block.length);
  }

  /**
   * Returns the same message as `readJsonLine`, or undefined if the line is not accepted. Each line may be
   * scanned only once.
   * @param end the end of the line, before its line ending
   */
  scan(start: number, end: number): MessageToSend | undefined {
    this.#position = start;
    this.#isAccepted = true;
    this.#expect('{');
    const partition = this.#readIntegerMember('"partition":');
    this.#readIntegerMember('"offset":');
    const timestamp = this.#readIntegerMember('"timestamp":');
    const hasKey = this.#skip('"key":');
    const key = hasKey ? (this.#readBytes() ?? undefined) : undefined;
    this.#expect(hasKey ? ',"value":' : '"value":');
    const value = this.#readBytes();
    const headers = this.#skip(',"headers":[') ? this.#readHeaders() : [];
    this.#expect('}');
    const isComplete = this.#isAccepted && this.#position === end;
    return isComplete ? { partition, timestamp, key, value, headers } : undefined;
  }

  /** Advances past the text and returns true, if the text is next. */
  #skip(text: string): boolean {
    const block = this.#block;
    const start = this.#position;
    if (!this.#isAccepted || start + text.length > block.length) return false;
    for (let index = 0; index < text.length; index++)
      if (block[start + index] !== text.charCodeAt(index)) return false;
    this.#position += text.length;
    return true;
  }

  #expect(text: string): void {
    this.#isAccepted = this.#skip(text);
  }

  /** Reads an optional member and the comma after it. */
  #readIntegerMember(prefix: string): number | undefined {
    if (!this.#skip(prefix)) return undefined;
    const block = this.#block;
    const start = this.#position;
    let position = start;
    let value = 0;
    for (; position < block.length; position++) {
      const digit = (block[position] as number) - zeroDigit;
      if (digit < 0 || digit > 9) break;
      value = value * 10 + digit;
    }
    const digits = position - start;
    // JSON does not allow leading zeros.
    this.#isAccepted = digits === 1 || (digits > 1 && digits <= maxDigits && block[start] !== zeroDigit);
    this.#position = position;
    this.#expect(',');
    return value;
  }

  #readHeaders(): readonly RecordHeader[] {
    if (this.#skip(']')) return [];
    // An empty array would grow to far more than a few headers need.
    const headers = [this.#readHeader(0)];
    while (this.#skip(',')) headers.push(this.#readHeader(headers.length));
    this.#expect(']');
    return headers;
  }

  #readHeader(index: number): RecordHeader {
    this.#expect('[');
    const key = this.#readHeaderName(index);
    this.#expect(',');
    const value = this.#readBytes();
    this.#expect(']');
    return { key, value };
  }

  #readHeaderName(index: number): string {
    const last = this.#headerNames[index];
    if (last !== undefined && this.#skip(last.json)) return last.name;
    const start = this.#position;
    const name = this.#readString()?.toString() ?? '';
    if (this.#isAccepted)
      this.#headerNames[index] = { name, json: this.#block.toString('latin1', start, this.#position) };
    return name;
  }

  #readBytes(): Buffer | null {
    return this.#skip('null') ? null : this.#readString();
  }

  #readString(): Buffer | null {
    this.#expect('"');
    if (!this.#isAccepted) return null;
    const block = this.#block;
    const output = this.#output;
    const start = this.#outputLength;
    let length = start;
    let position = this.#position;
    for (; position < block.length; position++) {
      let byte = block[position] as number;
      if (byte === quote || byte < 0x20) break;
      if (byte === backslash) {
        byte = escapedBytes[block[position + 1] ?? 0] as number;
        if (byte === 0) break;
        position++;
      }
      output[length++] = byte;
    }
    this.#position = position;
    this.#outputLength = length;
    this.#expect('"');
    return output.subarray(start, length);
  }
}
