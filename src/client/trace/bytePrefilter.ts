/**
 * Rejects the batches and messages whose bytes cannot contain the traced value, so that they need not be
 * decoded. It searches for each encoding of the value. A false positive costs only time.
 */
import { asBuffer } from '../../messages/bytes.ts';
import type { StoredRecord } from '../../messages/message.ts';

const backslash = 0x5c;
/** JSON writers escape different characters, but none escapes these. */
const neverEscaped = /^[\w .:@-]*$/;
/**
 * Values that a binary format can store without their text: enum symbols, booleans, Protobuf's default 0,
 * decimals, dates, times, Base64 and whole structures.
 */
const derivedValue = /^(?:[A-Z_][A-Z\d_]*|[A-Za-z_]+|0|-?\d+\.\d+)$|^\d{4}-\d\d-\d\d|^\d\d:\d\d|=$|^[[{]/;

export class BytePrefilter {
  readonly #texts: readonly Buffer[];
  /** Undefined if any binary data can contain the value. */
  readonly #encodings: readonly Buffer[] | undefined;
  readonly #mayBeEscaped: boolean;

  constructor(value: string) {
    const isHex = /^[\da-f-]{16,}$/.test(value);
    this.#texts = [...new Set([value, isHex ? value.toUpperCase() : value])].map((text) => Buffer.from(text));
    this.#mayBeEscaped = !neverEscaped.test(value);
    this.#encodings = derivedValue.test(value)
      ? undefined
      : removeRedundant([
          ...this.#texts,
          Buffer.from(value, 'utf16le').subarray(0, -1),
          ...(isHex ? [Buffer.from(value.replaceAll('-', ''), 'hex')] : []),
          ...(/^-?\d{1,20}$/.test(value) ? encodeInteger(BigInt(value)) : []),
        ]);
  }

  /** @param bytes the uncompressed records of a batch */
  acceptsBatch(bytes: Buffer): boolean {
    return this.#acceptsBinary(bytes);
  }

  acceptsRecord({ key, value, headers }: StoredRecord): boolean {
    return (
      this.#accepts(key) || this.#accepts(value) || headers.some((header) => this.#accepts(header.value))
    );
  }

  #accepts(data: Uint8Array | null): boolean {
    if (data === null) return false;
    const bytes = Buffer.isBuffer(data) ? data : asBuffer(data);
    const isJsonObject = bytes[0] === 0x7b && bytes[bytes.length - 1] === 0x7d;
    if (!isJsonObject) return this.#acceptsBinary(bytes);
    return this.#texts.some((text) => containsToken(bytes, text)) || this.#hasEscape(bytes);
  }

  #acceptsBinary(bytes: Buffer): boolean {
    if (this.#encodings === undefined) return true;
    for (const encoding of this.#encodings) if (contains(bytes, encoding)) return true;
    return this.#hasEscape(bytes);
  }

  #hasEscape(bytes: Buffer): boolean {
    return this.#mayBeEscaped && bytes.includes(backslash);
  }
}

/** For a few bytes, a loop is faster than the call to native code. */
function contains(bytes: Buffer, needle: Buffer): boolean {
  if (bytes.length > 64) return bytes.includes(needle);
  const first = needle[0];
  for (let start = 0; start + needle.length <= bytes.length; start++) {
    if (bytes[start] !== first) continue;
    let length = 1;
    while (length < needle.length && bytes[start + length] === needle[length]) length++;
    if (length === needle.length) return true;
  }
  return false;
}

/** Ignores occurrences within a longer number, such as 13 in 2130. Zeros can pad a trace ID or a decimal. */
function containsToken(bytes: Buffer, text: Buffer): boolean {
  const isNonZeroDigit = (byte = 0): boolean => byte > 0x30 && byte <= 0x39;
  for (let at = bytes.indexOf(text); at >= 0; at = bytes.indexOf(text, at + 1)) {
    if (!isNonZeroDigit(bytes[at - 1]) && !isNonZeroDigit(bytes[at + text.length])) return true;
  }
  return false;
}

/**
 * Returns the significant bytes in both byte orders (Kafka's serializers, MessagePack and Protobuf's fixed
 * types), the varint (Protobuf), the zigzag varint (Avro) and the floating-point numbers.
 */
function encodeInteger(value: bigint): readonly Buffer[] {
  const long = Buffer.alloc(8);
  long.writeBigUInt64BE(BigInt.asUintN(64, value));
  const start = long.findIndex((byte, index) => index === 7 || byte !== (value < 0n ? 0xff : 0));
  const [double, float] = [Buffer.alloc(8), Buffer.alloc(4)];
  double.writeDoubleBE(Number(value));
  float.writeFloatBE(Number(value));
  return [
    ...[long.subarray(start), double, float].flatMap((bytes) => [bytes, Buffer.from(bytes).reverse()]),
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

/** Removes each needle that contains another one. */
function removeRedundant(needles: readonly Buffer[]): readonly Buffer[] {
  const sorted = needles.filter(({ length }) => length > 0).sort((a, b) => a.length - b.length);
  return sorted.filter((needle, index) => !sorted.slice(0, index).some((other) => needle.includes(other)));
}
