/** Decodes the binary headers that Spring Kafka and Spring Cloud Stream write. */
import { decodeWithFormat, encodings } from '../../kafkaFile/formats.ts';
import { asBuffer } from '../bytes.ts';
import { type DecodedHeaders, decodedText } from '../decoded.ts';
import type { RecordHeader } from '../message.ts';
import { decodeToJson, type PlainFormat } from './decodeToJson.ts';

/**
 * Headers with a big-endian integer. Most have 4 or 8 bytes, but the retry headers have as many bytes as the
 * number needs.
 */
const integerHeaders: ReadonlySet<string> = new Set([
  ...['kafka_dlt-original', 'kafka_original', 'x-original'].flatMap((prefix) =>
    ['partition', 'offset', 'timestamp'].map((field) => `${prefix}-${field}`),
  ),
  'kafka_deliveryAttempt',
  'kafka_replyPartition',
  'retry_topic-attempts',
  'retry_topic-backoff-timestamp',
  'retry_topic-original-timestamp',
]);

const uuidHeader = 'kafka_correlationId';

export const knownHeaderNames: readonly string[] = [...integerHeaders, uuidHeader];

export function isKnownHeader(name: string): boolean {
  return name === uuidHeader || integerHeaders.has(name);
}

/**
 * Returns undefined if no header is decoded.
 * @param decodeHeader decodes one header. By default, only the well-known headers are decoded.
 */
export function decodeHeaders(
  headers: readonly RecordHeader[],
  decodeHeader: (name: string, value: Uint8Array) => string | undefined = decodeKnownHeader,
): DecodedHeaders | undefined {
  let texts: (string | undefined)[] | undefined;
  for (const [index, { key, value }] of headers.entries()) {
    const text = value === null ? undefined : decodeHeader(key, value);
    if (text === undefined) continue;
    texts ??= headers.map(() => undefined);
    texts[index] = text;
  }
  return texts;
}

const headerFormats: readonly PlainFormat[] = [
  ...(['long', 'integer', 'short', 'double', 'float', 'uuid', 'msgpack', 'protobuf-raw'] as const).map(
    (name) => ({ name }),
  ),
  ...encodings.map((encoding) => ({ name: 'string', encoding }) as const),
];

/** Returns true if some format decodes the header to this text. An export does not name the format. */
export function isDecodingOfHeader(text: string, name: string, value: Uint8Array): boolean {
  if (decodeKnownHeader(name, value) === text) return true;
  return headerFormats.some((format) => decodeHeaderWithFormat(value, format) === text);
}

export function decodeHeaderWithFormat(value: Uint8Array, format: PlainFormat): string | undefined {
  const result = decodeToJson(value, format);
  return 'value' in result ? decodedText({ json: result.value, format: format.name }) : undefined;
}

/** Returns undefined for an unknown header, and for a number that an application has written as text. */
export function decodeKnownHeader(name: string, value: Uint8Array): string | undefined {
  if (name === uuidHeader) {
    const uuid = decodeWithFormat(value, { name: 'uuid' });
    return 'value' in uuid && !/^[ -~]*$/.test(asBuffer(value).toString('latin1')) ? uuid.value : undefined;
  }
  if (!integerHeaders.has(name) || value.length === 0 || value.length > 8) return undefined;
  if (/^-?\d+$/.test(asBuffer(value).toString('latin1'))) return undefined;
  return String(BigInt.asIntN(value.length * 8, BigInt(`0x${asBuffer(value).toString('hex')}`)));
}
