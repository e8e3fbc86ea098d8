/**
 * Rejects the messages whose bytes cannot contain a traced number or hexadecimal ID, so that they need not be
 * decoded. It searches for each encoding of the value. A false positive costs only time.
 */
import { asBuffer } from '../../formats/messages/bytes.ts';
import { ByteSearcher } from '../../formats/messages/filter/prefilter/byteSearcher.ts';
import { JsonEscapes } from '../../formats/messages/filter/prefilter/jsonEscapes.ts';
import type { StoredRecord } from '../../formats/messages/message.ts';
import type { RecordFilter } from '../../formats/protocol/records.ts';

/** A shorter value occurs in most batches by chance. */
const minSelectiveLength = 4;
/** The end of the type names of Connect and Debezium whose numbers are stored as Base64. */
const decimalTypeSuffix = 'Decimal"';
/** A JSON object or printable ASCII. Shorter binary data can consist of printable bytes by chance. */
const textField = /^\{".*\}$|^[ -~]{8,}$/s;

/** A batch that may contain the value is searched as Latin-1 text, to check the word boundaries. */
export class NumberPrefilter {
  readonly #value: string;
  /** Rejects a whole batch without building a string. Numbers have too many short encodings for it. */
  readonly #searcher: ByteSearcher | undefined;
  readonly #escapes: JsonEscapes;
  /** Matches any encoding of the value. */
  readonly #inBinary: RegExp;
  /** Matches the value as a whole word. */
  readonly #inText: RegExp;

  constructor(value: string) {
    const isHex = isHexId(value);
    const spellings = (isHex ? [value, value.toUpperCase()] : [value]).map((text) => Buffer.from(text));
    const texts = spellings.map(toPattern);
    const otherNotations = isNumber(value) ? [toExponentPattern(value), decimalTypeSuffix] : [];
    const encodings = [
      Buffer.from(value, 'utf16le').subarray(0, -1),
      // Protobuf's bytes are displayed as Base64, which can consist of digits.
      ...(value.length % 4 === 0 ? [Buffer.from(value, 'base64')] : []),
      ...(isHex ? [Buffer.from(value.replaceAll('-', ''), 'hex')] : []),
      ...(/^-?\d{1,20}$/.test(value) ? encodeInteger(BigInt(value)) : []),
      ...(isNumber(value) ? encodeFloatingPoint(Number(value)) : []),
    ].filter(({ length }) => length > 0);
    // In binary data, the length prefix of a longer text can be a digit. Zeros can pad a trace ID.
    const words = texts.map((text) => (value.length < 8 ? `${text}(?<![\\da-z]${text})` : text));
    this.#inBinary = new RegExp(
      [...words, ...otherNotations, ...new Set(encodings.map(toPattern))].join('|'),
      'g',
    );
    // Zeros can follow a decimal number.
    const wordEnd = value.includes('.') ? '' : '(?![\\da-z])';
    this.#inText = new RegExp([...words.map((word) => word + wordEnd), ...otherNotations].join('|'));
    this.#value = value;
    this.#escapes = new JsonEscapes(spellings.join(''));
    const patterns = [...spellings, ...encodings].map((bytes) => Array.from(bytes, (byte) => [byte]));
    if (!isNumber(value) && patterns.every(({ length }) => length >= minSelectiveLength))
      this.#searcher = new ByteSearcher(patterns);
  }

  /** The first stage, which runs before the records of a batch are parsed. */
  readonly filterBatch: RecordFilter = (records) => {
    if (this.#hasEscape(records)) return () => true;
    if (this.#searcher?.test(records, 0, records.length) === false) return undefined;
    const text = records.toString('latin1');
    let matchEnd = this.#findMatchEnd(text, 0);
    if (matchEnd > text.length) return undefined;
    return (keyStart, _keyLength, _valueStart, _valueLength, end) => {
      // The last match may have started before the key, so the search is repeated from there.
      if (matchEnd <= end) matchEnd = this.#findMatchEnd(text, keyStart);
      return matchEnd <= end;
    };
  };

  /** The second stage, which distinguishes text from binary data. */
  acceptsRecord({ key, value, headers }: StoredRecord): boolean {
    return (
      this.#accepts(key) || this.#accepts(value) || headers.some((header) => this.#accepts(header.value))
    );
  }

  #accepts(bytes: Uint8Array | null): boolean {
    if (bytes === null) return false;
    const buffer = asBuffer(bytes);
    // Five zero bytes start a small long, because no schema has the ID 0.
    if (buffer.length === 8 && buffer.readUIntBE(0, 5) === 0)
      return String(buffer.readUInt32BE(4)) === this.#value;
    const text = buffer.toString('latin1');
    if (text.includes('\\') && this.#hasEscape(buffer)) return true;
    if (textField.test(text)) return this.#inText.test(text);
    return this.#findMatchEnd(text, 0) <= text.length;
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

export function isNumber(value: string): boolean {
  return /^-?\d+(?:\.\d+)?$/.test(value);
}

/** Returns true for a UUID or a trace ID in lower case. */
export function isHexId(value: string): boolean {
  return /^[\da-f-]{16,}$/.test(value);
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
