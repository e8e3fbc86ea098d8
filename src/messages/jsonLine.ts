/**
 * Converts a message to one line of JSON and back without loss. Exports, published files and the command line
 * share this format:
 * `{"partition":0,"offset":7,"timestamp":1790000000000,"key":"a","value":"…","headers":[["source","web"]]}`
 * Text is a string, and binary data is `{"base64":"…"}`. A decoded key or value is written as JSON, together
 * with its bytes.
 */
import { isObject } from '../base/isObject.ts';
import type { RecordSide } from '../schema/wire.ts';
import { asBuffer, decodeLosslessText } from './bytes.ts';
import { schemaFields } from './decoded.ts';
import type { MessageToSend, ReceivedRecord, RecordHeader } from './message.ts';
import { rawJsonMembers } from './rawJson.ts';

/**
 * The reason why a text is not a valid message. `template` is an English string for localization, with
 * placeholders such as `{0}`.
 */
interface MessageParseError {
  readonly template: string;
  readonly values: readonly string[];
}

type MessageParseResult = { readonly message: MessageToSend } | { readonly parseError: MessageParseError };

export type JsonLineRecord = Pick<
  ReceivedRecord,
  'partition' | 'offset' | 'timestamp' | 'key' | 'value' | 'headers' | 'decoded'
>;

/** The fields that contain the bytes of a decoded key or value. */
export const exactFieldNames = { key: 'exactKey', value: 'exactValue' } as const;

/** The result has no line ending. */
export function writeJsonLine(record: JsonLineRecord): string {
  const { partition, offset, timestamp, headers } = record;
  // The decoded text of a binary header is a third item, so that the first two are always the exact header.
  const headerPairs = headers.map(({ key, value }, index) => {
    const text = record.decoded?.headers?.[index];
    return `[${toJsonString(key)},${bytesToJson(value)}${text === undefined ? '' : `,${toJsonString(text)}`}]`;
  });
  const position = `"partition":${partition},"offset":${offset},"timestamp":${timestamp < 0 ? 'null' : timestamp}`;
  return `{${position},${formatSideMembers(record, 'key')},${formatSideMembers(record, 'value')},"headers":[${headerPairs.join(',')}]}`;
}

/**
 * Formats the `"key"` or `"value"` member. For decoded data, it adds the schema and the exact bytes, which
 * are used for publishing.
 */
export function formatSideMembers(record: JsonLineRecord, side: RecordSide): string {
  const exact = bytesToJson(record[side]);
  const decoded = record.decoded?.[side];
  if (decoded?.json === undefined) return `"${side}":${exact}`;
  const [schemaName, exactName] = side === 'key' ? ['keySchema', 'exactKey'] : ['schema', 'exactValue'];
  const schema = decoded.schema ? `,"${schemaName}":${JSON.stringify(schemaFields(decoded.schema))}` : '';
  return `"${side}":${escapeUnsafeCharacters(decoded.json + schema)},"${exactName}":${exact}`;
}

export function bytesToJson(bytes: Uint8Array | null): string {
  if (bytes === null) return 'null';
  const text = decodeLosslessText(bytes);
  return text === undefined ? base64Json(bytes) : toJsonString(text);
}

export function base64Json(bytes: Uint8Array): string {
  return `{"base64":"${asBuffer(bytes).toString('base64')}"}`;
}

export function toJsonString(text: string): string {
  return escapeUnsafeCharacters(JSON.stringify(text));
}

/** Escapes characters that some programs treat as line endings, or that terminals treat as commands. */
function escapeUnsafeCharacters(json: string): string {
  return json.replace(
    /[\x7f-\x9f\u2028\u2029]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

/**
 * Parses one JSON line. Only `value` is required, and unknown fields are ignored. If a key or value is not a
 * string, null or base64 object, its JSON text is sent exactly as written. Headers can also be one object or
 * a list of objects, and the timestamp can be a date.
 */
export function readJsonLine(line: string): MessageParseResult {
  try {
    return { message: toMessage(JSON.parse(line), line) };
  } catch (error) {
    if (error instanceof InvalidMessageError) return { parseError: error.parseError };
    if (error instanceof SyntaxError)
      return { parseError: { template: 'This is not valid JSON: {0}', values: [error.message] } };
    throw error;
  }
}

/** Returns true if the line is in the message format. Otherwise, the whole line is a value. */
export function isMessageLine(line: string): boolean {
  try {
    const parsed: unknown = JSON.parse(line);
    if (!isObject(parsed) || !('value' in parsed)) return false;
    // Ordinary JSON values often have a "schema" field. That field therefore indicates the message format
    // only if "exactValue" is present too.
    return Object.keys(parsed).every(
      (name) => exportFieldNames.has(name) || (name === 'schema' && 'exactValue' in parsed),
    );
  } catch {
    return false;
  }
}

/** Returns true if a line that is not valid JSON was probably meant to be in the message format. */
export function looksLikeMessage(line: string): boolean {
  const firstName = /^\{\s*["']?(\w+)["']?\s*:/.exec(line)?.[1] ?? '';
  return exportFieldNames.has(firstName) && /\bvalue["']?\s*:/.test(line);
}

/** The fields that exports write. */
const exportFieldNames: ReadonlySet<string> = new Set([
  'topic',
  'partition',
  'offset',
  'timestamp',
  'key',
  'keySchema',
  'exactKey',
  'value',
  'exactValue',
  'headers',
  'size',
  'transaction',
]);

/** Thrown and caught only in this file. */
class InvalidMessageError extends Error {
  readonly parseError: MessageParseError;

  constructor(template: string, ...values: readonly string[]) {
    super(template);
    this.parseError = { template, values };
  }
}

function toMessage(parsed: unknown, line: string): MessageToSend {
  if (!isObject(parsed)) throw new InvalidMessageError('This is not an object with a "value".');
  const { partition, timestamp, key, exactKey = key, value, exactValue = value, headers } = parsed;
  if (value === undefined) throw new InvalidMessageError('"value" is missing. Write null for a tombstone.');
  return {
    partition: parsePartition(partition),
    timestamp: parseTimestamp(timestamp),
    key: parseBytes(exactKey ?? null, 'key', line) ?? undefined,
    value: parseBytes(exactValue, 'value', line),
    headers: parseHeaders(headers),
  };
}

function parsePartition(partition: unknown): number | undefined {
  if (partition === undefined || partition === null) return undefined;
  if (typeof partition === 'number' && Number.isInteger(partition) && partition >= 0) return partition;
  throw new InvalidMessageError('"{0}" must be 0 or a higher whole number.', 'partition');
}

/** `null` means that the message has no timestamp. A missing field means the time of sending. */
function parseTimestamp(timestamp: unknown): number | undefined {
  if (timestamp === undefined) return undefined;
  if (timestamp === null) return -1;
  const time =
    typeof timestamp === 'string' && /^\d{4}-\d\d/.test(timestamp) ? Date.parse(timestamp) : timestamp;
  if (typeof time === 'number' && Number.isSafeInteger(time) && time >= -1) return time;
  throw new InvalidMessageError('"{0}" must be milliseconds since 1970, a date, or null.', 'timestamp');
}

function parseHeaders(headers: unknown): readonly RecordHeader[] {
  if (headers === undefined || headers === null) return [];
  const items: readonly unknown[] = Array.isArray(headers) ? headers : Object.entries(headers);
  return items.map((item) => {
    const [key, value] = Array.isArray(item) ? item : isObject(item) ? [item.key, item.value] : [];
    const isValidValue = value === null || typeof value === 'string' || isBase64(value);
    if (typeof key !== 'string' || !isValidValue) {
      throw new InvalidMessageError(
        '"{0}" must be a list of name and value pairs, such as [["source", "web"]].',
        'headers',
      );
    }
    checkText(key, 'headers');
    return { key, value: parseBytes(value, 'headers', '') };
  });
}

function parseBytes(value: unknown, name: string, line: string): Uint8Array | null {
  if (value === null) return null;
  if (typeof value === 'string') {
    checkText(value, name);
    return Buffer.from(value);
  }
  if (!isBase64(value)) return Buffer.from(rawJsonMembers(line).get(name) ?? '');
  const bytes = Buffer.from(value.base64, 'base64');
  if (bytes.toString('base64') !== value.base64)
    throw new InvalidMessageError('"{0}" is not valid base64.', name);
  return bytes;
}

/**
 * Rejects text with a lone surrogate. UTF-8 cannot encode it, so a replacement character would be sent
 * instead.
 */
function checkText(text: string, name: string): void {
  // The first test is faster and rules out most strings.
  if (/[\ud800-\udfff]/.test(text) && /\p{Surrogate}/u.test(text))
    throw new InvalidMessageError('"{0}" contains half a character (a lone surrogate).', name);
}

export function isBase64(value: unknown): value is { readonly base64: string } {
  return isObject(value) && typeof value.base64 === 'string' && Object.keys(value).length === 1;
}
