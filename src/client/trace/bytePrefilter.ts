/**
 * Rejects the messages whose bytes cannot contain the traced value, so that they need not be
 * decoded. It searches for each encoding of the value. A false positive costs only time.
 */
import { asBuffer } from '../../messages/bytes.ts';
import type { StoredRecord } from '../../messages/message.ts';
import { ByteSearcher } from '../../messages/prefilter/byteSearcher.ts';
import { JsonEscapes } from '../../messages/prefilter/jsonEscapes.ts';
import type { RecordFilter } from '../../protocol/records.ts';

/** A shorter value occurs in most batches by chance. */
const minSelectiveLength = 4;
/**
 * Values that a schema can store without their text: enum symbols, booleans, Protobuf's default 0, decimals,
 * dates, times and Base64.
 */
const derivedValue = /^(?:[A-Z_][A-Z\d_]*|[A-Za-z_]+|0|-?\d+\.\d+)$|^\d{4}-\d\d-\d\d|^\d\d:\d\d|=$/;
/** A JSON object or printable ASCII. Shorter binary data can consist of printable bytes by chance. */
const textField = /^\{".*\}$|^[ -~]{8,}$/s;

/** A batch that may contain the value is searched as Latin-1 text, to check the word boundaries. */
export class BytePrefilter {
  readonly #value: string;
  /** Rejects a whole batch without building a string. Numbers have too many short encodings for it. */
  readonly #searcher: ByteSearcher | undefined;
  readonly #escapes: JsonEscapes;
  /** Matches any encoding of the value. */
  readonly #inBinary: RegExp;
  /** Matches the value as a whole word. */
  readonly #inText: RegExp;
  readonly #isDerived: boolean;
  /** A whole object, such as a windowed key, is formatted differently from its bytes. */
  readonly #acceptsAll: boolean;

  constructor(value: string) {
    const isHex = /^[\da-f-]{16,}$/.test(value);
    const isNumber = /^-?\d+(?:\.\d+)?$/.test(value);
    const spellings = (isHex ? [value, value.toUpperCase()] : [value]).map((text) => Buffer.from(text));
    const texts = spellings.map(toPattern);
    const exponents = isNumber ? [toExponentPattern(value)] : [];
    const encodings = [
      Buffer.from(value, 'utf16le').subarray(0, -1),
      ...(isHex ? [Buffer.from(value.replaceAll('-', ''), 'hex')] : []),
      ...(/^-?\d{1,20}$/.test(value) ? encodeInteger(BigInt(value)) : []),
      ...(isNumber ? encodeFloatingPoint(Number(value)) : []),
    ].filter(({ length }) => length > 0);
    // In binary data, the length prefix of a longer text can be a digit. Zeros can pad a trace ID.
    const words = texts.map((text) => (value.length < 8 ? `${text}(?<![\\da-z]${text})` : text));
    this.#inBinary = new RegExp(
      [...words, ...exponents, ...new Set(encodings.map(toPattern))].join('|'),
      'g',
    );
    // Zeros can follow a decimal number.
    const wordEnd = value.includes('.') ? '' : '(?![\\da-z])';
    this.#inText = new RegExp([...words.map((word) => word + wordEnd), ...exponents].join('|'));
    this.#value = value;
    this.#isDerived = derivedValue.test(value);
    this.#acceptsAll = /^[[{]/.test(value);
    this.#escapes = new JsonEscapes(spellings.join(''));
    const patterns = [...spellings, ...encodings].map((bytes) => Array.from(bytes, (byte) => [byte]));
    if (!isNumber && !this.#isDerived && patterns.every(({ length }) => length >= minSelectiveLength))
      this.#searcher = new ByteSearcher(patterns);
  }

  /** The first stage, which runs before the records of a batch are parsed. */
  readonly filterBatch: RecordFilter = (records) => {
    if (this.#acceptsAll || this.#hasEscape(records)) return () => true;
    if (this.#searcher?.test(records, 0, records.length) === false) return undefined;
    const text = records.toString('latin1');
    let matchEnd = this.#findMatchEnd(text, 0);
    if (matchEnd > text.length && !this.#isDerived) return undefined;
    return (keyStart, keyLength, valueStart, valueLength, end) => {
      // The last match may have started before the key, so the search is repeated from there.
      if (matchEnd <= end) matchEnd = this.#findMatchEnd(text, keyStart);
      if (matchEnd <= end) return true;
      const isJsonValue = records[valueStart] === 0x7b && records[valueStart + valueLength - 1] === 0x7d;
      return this.#isDerived && (!isJsonValue || (records[keyStart] === 0 && !isNumberSize(keyLength)));
    };
  };

  /** The second stage, which distinguishes text from binary data. */
  acceptsRecord({ key, value, headers }: StoredRecord): boolean {
    return (
      this.#acceptsAll ||
      this.#accepts(key, this.#isDerived && !isNumberSize(key?.length ?? 0)) ||
      this.#accepts(value, this.#isDerived) ||
      headers.some((header) => this.#accepts(header.value, false))
    );
  }

  #accepts(bytes: Uint8Array | null, acceptsAnyBinary: boolean): boolean {
    if (bytes === null) return false;
    const buffer = asBuffer(bytes);
    // Five zero bytes start a small long, because no schema has the ID 0.
    if (buffer.length === 8 && buffer.readUIntBE(0, 5) === 0)
      return String(buffer.readUInt32BE(4)) === this.#value;
    const text = buffer.toString('latin1');
    if (text.includes('\\') && this.#hasEscape(buffer)) return true;
    if (textField.test(text)) return this.#inText.test(text);
    return acceptsAnyBinary || this.#findMatchEnd(text, 0) <= text.length;
  }

  #hasEscape(bytes: Buffer): boolean {
    return this.#escapes.open(bytes)(0, bytes.length);
  }

  /** Returns a position beyond the text if there is no match. */
  #findMatchEnd(text: string, start: number): number {
    this.#inBinary.lastIndex = start;
    return this.#inBinary.test(text) ? this.#inBinary.lastIndex : text.length + 1;
  }
}

/**
 * A key of this size is probably an integer or a long. Its first byte can look like the start of a schema ID.
 */
function isNumberSize(length: number): boolean {
  return length === 4 || length === 8;
}

function toPattern(bytes: Buffer): string {
  return bytes.toString('hex').replace(/../g, '\\x$&');
}

/** Matches the significant digits before an exponent. Java writes the double 12500000 as `1.25E7`. */
function toExponentPattern(number: string): string {
  const digits = number.replace(/\D/g, '').replace(/^0+|0+$/g, '') || '0';
  return `${[...digits].join('\\.?')}[.0]{0,32}[eE][+-]?\\d{1,3}[\\s,\\]}]`;
}

function encodeFloatingPoint(value: number): readonly Buffer[] {
  const [double, float] = [Buffer.alloc(8), Buffer.alloc(4)];
  double.writeDoubleBE(value);
  float.writeFloatBE(value);
  return [double, float].flatMap(inBothByteOrders);
}

function inBothByteOrders(bytes: Buffer): readonly Buffer[] {
  return [bytes, Buffer.from(bytes).reverse()];
}

/**
 * Returns the significant bytes in both byte orders (Kafka's serializers, MessagePack and Protobuf's fixed
 * types), the varint (Protobuf) and the zigzag varint (Avro).
 */
function encodeInteger(value: bigint): readonly Buffer[] {
  const long = Buffer.alloc(8);
  long.writeBigUInt64BE(BigInt.asUintN(64, value));
  const start = long.findIndex((byte, index) => index === 7 || byte !== (value < 0n ? 0xff : 0));
  return [
    ...inBothByteOrders(long.subarray(start)),
    encodeVarint(BigInt.asUintN(64, value)),
    encodeVarint(value < 0n ? -value * 2n - 1n : value * 2n),
  ];
}

function encodeVarint(value: bigint): Buffer {
  const bytes: number[] = [];
  let rest = value;
  for (; rest >= 128n; rest >>= 7n) bytes.push(Number(rest & 127n) | 128);
  return Buffer.from([...bytes, Number(rest)]);
}
