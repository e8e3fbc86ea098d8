/**
 * Decodes Protobuf without a schema, as `protoc --decode_raw` does. Field numbers replace the names. The wire
 * format does not store a field's exact type, so the most likely type is shown.
 */
import { addTo } from '../../../base/collections/multimap.ts';
import { formatFloat, isLikelyFraction } from '../../kafkaFile/floats.ts';
import { asBuffer, decodeLosslessText } from '../bytes.ts';

/** Deeper messages are shown as bytes. */
const maxDepth = 32;
const maxFieldNumber = 2 ** 29 - 1;
const wireTypes = { varint: 0, fixed64: 1, lengthDelimited: 2, fixed32: 5 } as const;

export interface RawField {
  readonly number: number;
  readonly wireType: number;
  /** A bigint for a varint. */
  readonly value: bigint | Buffer;
}

/** Returns single-line JSON, or undefined if the bytes are not a Protobuf message. */
export function decodeRawProtobuf(bytes: Uint8Array, depth = 0): string | undefined {
  const fields = depth < maxDepth ? readRawFields(bytes) : undefined;
  if (fields === undefined) return undefined;
  const valuesByNumber = new Map<number, string[]>();
  for (const field of fields) addTo(valuesByNumber, field.number, formatField(field, depth));
  const members = [...valuesByNumber].map(
    ([number, values]) => `"${number}":${values.length === 1 ? values[0] : `[${values.join(',')}]`}`,
  );
  return `{${members.join(',')}}`;
}

/** Returns undefined if the bytes are not a Protobuf message, or if they use the deprecated groups. */
export function readRawFields(bytes: Uint8Array): readonly RawField[] | undefined {
  const buffer = asBuffer(bytes);
  let position = 0;
  const readVarint = (): bigint | undefined => {
    let value = 0n;
    for (let shift = 0n; shift < 70n && position < buffer.length; shift += 7n) {
      const byte = buffer.readUInt8(position++);
      value |= BigInt(byte & 0x7f) << shift;
      if (byte < 0x80) return value;
    }
    return undefined;
  };
  const readBytes = (length: number): Buffer | undefined => {
    position += length;
    return position <= buffer.length ? buffer.subarray(position - length, position) : undefined;
  };
  const readers: Readonly<Record<number, () => RawField['value'] | undefined>> = {
    [wireTypes.varint]: readVarint,
    [wireTypes.fixed64]: () => readBytes(8),
    [wireTypes.lengthDelimited]: () => readBytes(Number(readVarint() ?? Number.POSITIVE_INFINITY)),
    [wireTypes.fixed32]: () => readBytes(4),
  };
  const fields: RawField[] = [];
  while (position < buffer.length) {
    const tag = readVarint() ?? 0n;
    const [number, wireType] = [Number(tag >> 3n), Number(tag & 7n)];
    const value = readers[wireType]?.();
    if (value === undefined || number < 1 || number > maxFieldNumber) return undefined;
    fields.push({ number, wireType, value });
  }
  return fields;
}

function formatField({ wireType, value }: RawField, depth: number): string {
  if (typeof value === 'bigint') return String(BigInt.asIntN(64, value));
  if (wireType === wireTypes.fixed64) {
    const double = value.readDoubleLE();
    return String(isLikelyFraction(double) ? double : value.readBigInt64LE());
  }
  if (wireType === wireTypes.fixed32) {
    const float = value.readFloatLE();
    return isLikelyFraction(float) ? formatFloat(float) : String(value.readInt32LE());
  }
  // A message whose first field is a string starts with a line feed, and can be valid text too.
  const text = decodeLosslessText(value);
  const nested =
    text === undefined || text.startsWith('\n') ? decodeRawProtobuf(value, depth + 1) : undefined;
  return nested ?? JSON.stringify(text ?? { base64: value.toString('base64') });
}
