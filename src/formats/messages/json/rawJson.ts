/**
 * Extracts parts of a JSON text verbatim. This preserves the digits of long integers and whitespace, which
 * parsing and serializing would lose.
 */
import {
  escapedBytes,
  isDigit,
  type JsonEntry,
  readName,
  scanJson,
  skipSpace,
  skipString,
} from './jsonScanner.ts';

const quote = 0x22;
const backslash = 0x5c;
/** A double holds each integer of this length exactly. */
const maxExactDigits = 15;
/** A slice is copied if it would keep more than this many times its size in memory, and at least 1 KB. */
const maxRetainedRatio = 8;

const poolBytes = 64 * 1024;
/** Unescaped strings share this buffer, so that each needs only one view. A full pool is replaced. */
let pool = Buffer.alloc(0);
let poolEnd = 0;

/** Valid JSON in UTF-8, with the positions of its top-level entries. */
export class RawJson {
  readonly entries: readonly JsonEntry[];
  readonly isObject: boolean;
  readonly #bytes: Buffer;
  readonly #sizeBytes: number;
  /** One bit for the length of each name, modulo 32. Most lookups are for a member that is absent. */
  readonly #nameLengths: number = 0;

  /** Returns undefined for invalid JSON. */
  static scan(bytes: Buffer, start = 0, end = bytes.length): RawJson | undefined {
    const entries = scanJson(bytes, start, end);
    return entries && new RawJson(bytes, start, end, entries);
  }

  private constructor(bytes: Buffer, start: number, end: number, entries: readonly JsonEntry[]) {
    this.entries = entries;
    this.isObject = bytes[skipSpace(bytes, start, end)] === 0x7b;
    this.#bytes = bytes;
    this.#sizeBytes = end - start;
    for (const { name } of entries) this.#nameLengths |= 1 << name.length;
  }

  /** As in `JSON.parse`, the last of duplicate members is used. */
  find(name: string): JsonEntry | undefined {
    if ((this.#nameLengths & (1 << name.length)) === 0) return undefined;
    for (let index = this.entries.length - 1; index >= 0; index--) {
      const entry = this.entries[index] as JsonEntry;
      if (entry.name === name) return entry;
    }
    return undefined;
  }

  has(name: string): boolean {
    return this.find(name) !== undefined;
  }

  /** Returns the source text of a member. */
  get(name: string): string | undefined {
    const entry = this.find(name);
    return entry && this.textOf(entry);
  }

  textOf({ start, end }: JsonEntry): string {
    return this.#bytes.toString('utf8', start, end);
  }

  /** The first character of a value identifies its type. */
  startsWith({ start }: JsonEntry, character: '"' | '[' | '{' | 'n'): boolean {
    return this.#bytes[start] === character.charCodeAt(0);
  }

  /** Returns undefined unless the entry is an object with members. */
  firstNameIn(entry: JsonEntry): string | undefined {
    if (!this.startsWith(entry, '{')) return undefined;
    const start = this.#nextToken(entry.start, entry.end);
    if (start === entry.end - 1) return undefined;
    return readName(this.#bytes, start, skipString(this.#bytes, start, entry.end));
  }

  /** Returns the same value as `JSON.parse`. */
  parse(entry: JsonEntry | undefined): unknown {
    return entry && (this.#parseDigits(entry) ?? JSON.parse(this.textOf(entry)));
  }

  /**
   * Reads `[["a","b"],…]` or `{"a":"b",…}` in source order. Returns undefined for other JSON, and if a value
   * has a `\u` escape.
   */
  readStringPairs(entry: JsonEntry): readonly { readonly key: string; readonly value: Buffer }[] | undefined {
    const bytes = this.#bytes;
    const { start, end } = entry;
    const isList = this.startsWith(entry, '[');
    if (!isList && !this.startsWith(entry, '{')) return undefined;
    const pairs = [];
    // The JSON is valid, so separators are skipped without a check.
    for (let position = this.#nextToken(start, end); position < end - 1;) {
      if (isList && bytes[position] !== 0x5b) return undefined;
      const keyStart = isList ? this.#nextToken(position, end) : position;
      if (bytes[keyStart] !== quote) return undefined;
      const keyEnd = skipString(bytes, keyStart, end);
      const valueStart = this.#nextToken(skipSpace(bytes, keyEnd, end), end);
      if (bytes[valueStart] !== quote) return undefined;
      const valueEnd = skipString(bytes, valueStart, end);
      const value = this.unquote({ start: valueStart, end: valueEnd });
      position = skipSpace(bytes, valueEnd, end);
      if (value === undefined || (isList && bytes[position] !== 0x5d)) return undefined;
      pairs.push({ key: readName(bytes, keyStart, keyEnd), value });
      if (isList) position = this.#nextToken(position, end);
      position = this.#nextToken(position, end);
    }
    return pairs;
  }

  /** Returns the content of a string, or undefined if it has a `\u` escape. */
  unquote({ start, end }: Pick<JsonEntry, 'start' | 'end'>): Buffer | undefined {
    const bytes = this.#bytes;
    const contentEnd = end - 1;
    let position = start + 1;
    while (position < contentEnd && bytes[position] !== backslash) position++;
    if (position === contentEnd) return this.slice(start + 1, contentEnd);
    // Escapes make the content shorter than its source.
    if (end - start > pool.length - poolEnd) {
      pool = Buffer.allocUnsafe(Math.max(poolBytes, end - start));
      poolEnd = 0;
    }
    const content = pool;
    const first = poolEnd;
    let next = first;
    for (position = start + 1; position < contentEnd; position++) {
      let byte = bytes[position] as number;
      if (byte === backslash) {
        byte = escapedBytes[bytes[++position] as number] as number;
        if (byte === 0) return undefined;
      }
      content[next++] = byte;
    }
    poolEnd = next;
    return content.subarray(first, next);
  }

  /** Returns a view of the input. A small part of a large text is copied, so that the text can be freed. */
  slice(start: number, end: number): Buffer {
    const view = this.#bytes.subarray(start, end);
    return this.#sizeBytes > Math.max(1024, (end - start) * maxRetainedRatio) ? Buffer.from(view) : view;
  }

  /** Skips the bracket, comma or colon at `position`, and the whitespace after it. */
  #nextToken(position: number, end: number): number {
    return skipSpace(this.#bytes, position + 1, end);
  }

  #parseDigits({ start, end }: JsonEntry): number | undefined {
    if (end - start > maxExactDigits) return undefined;
    let value = 0;
    for (let position = start; position < end; position++) {
      const byte = this.#bytes[position] as number;
      if (!isDigit(byte)) return undefined;
      value = value * 10 + (byte - 0x30);
    }
    return value;
  }
}
