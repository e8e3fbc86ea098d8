/**
 * The reference for the property tests of `readJsonLine`. It parses the whole line with `JSON.parse`, which
 * is slow, but independent of the byte scanner.
 */
import { isObject } from '../../../../../src/base/json/isObject.ts';
import { parseTime } from '../../../../../src/base/time/parseTime.ts';
import { isDecodingOfHeader } from '../../../../../src/formats/messages/formats/headers.ts';
import { jsonChecksum } from '../../../../../src/formats/messages/jsonLines/jsonChecksum.ts';
import {
  checksumFieldNames,
  exactFieldNames,
  isBase64,
  listUnknownFields,
  schemaFieldNames,
} from '../../../../../src/formats/messages/jsonLines/jsonLine.ts';
import type { RecordHeader } from '../../../../../src/formats/messages/message.ts';
import type { RecordSide } from '../../../../../src/formats/schema/wire.ts';

type Fields = Readonly<Record<string, unknown>>;

export function readReferenceLine(line: string) {
  try {
    return toMessage(JSON.parse(line), line);
  } catch (error) {
    if (error instanceof InvalidMessageError) return { parseError: error.parseError };
    if (error instanceof SyntaxError)
      return { parseError: { template: 'This is not valid JSON: {0}', values: [error.message] } };
    throw error;
  }
}

class InvalidMessageError extends Error {
  readonly parseError: { readonly template: string; readonly values: readonly string[] };

  constructor(template: string, ...values: readonly string[]) {
    super(template);
    this.parseError = { template, values };
  }
}

function toMessage(parsed: unknown, line: string) {
  if (!isObject(parsed)) throw new InvalidMessageError('This is not an object with a "value".');
  if (parsed.value === undefined)
    throw new InvalidMessageError('"value" is missing. Write null for a tombstone.');
  const partition = parsePartition(parsed.partition);
  const timestamp = parseTimestamp(parsed.timestamp);
  const key = parseSide(parsed, 'key', line);
  const value = parseSide(parsed, 'value', line);
  const headers = parseHeaders(parsed.headers, line);
  const editedSides: RecordSide[] = [];
  if (key.isEdited) editedSides.push('key');
  if (value.isEdited) editedSides.push('value');
  return {
    message: { partition, timestamp, key: key.bytes ?? undefined, value: value.bytes, headers },
    editedSides,
    isUnchecked: key.isUnchecked ?? value.isUnchecked ?? false,
    unknownFields: listUnknownFields(Object.keys(parsed)),
  };
}

/** Returns the source text of a header's value. */
function findHeaderSource(line: string, index: number, name: string): string | undefined {
  const listItems = (json: string): readonly string[] =>
    [...topLevelRanges(json)].map(({ start, end }) => json.slice(start, end));
  const headers = rawJsonMembers(line).get('headers') ?? '';
  if (headers.startsWith('{')) return rawJsonMembers(headers).get(name);
  const item = listItems(headers)[index] ?? '';
  return item.startsWith('{') ? rawJsonMembers(item).get('value') : listItems(item)[1];
}

interface ParsedSide {
  readonly bytes: Uint8Array | null;
  readonly isEdited?: true;
  readonly isUnchecked?: true;
}

function parseSide(parsed: Fields, side: RecordSide, line: string): ParsedSide {
  const exact = parsed[exactFieldNames[side]];
  if (exact === undefined) return { bytes: parseBytes(parsed[side] ?? null, side, line) };
  if (!isBytesJson(exact))
    throw new InvalidMessageError(
      '"{0}" must be text, null, or an object with only "base64".',
      exactFieldNames[side],
    );
  const bytes = parseBytes(exact, side, line);
  const json = rawJsonMembers(line).get(side);
  if (json === undefined) return { bytes };
  const [stored, actual] = [parsed[checksumFieldNames[side]], jsonChecksum(json)];
  if (stored === actual) return { bytes };
  const ofBytes = typeof exact === 'string' ? jsonChecksum(exact) : undefined;
  if (stored === undefined) return ofBytes === actual ? { bytes } : { bytes, isUnchecked: true };
  if (json === 'null') return { bytes: null };
  const wasPlainJson = stored === ofBytes && !(schemaFieldNames[side] in parsed);
  if (wasPlainJson) return { bytes: Buffer.from(json) };
  return { bytes: Buffer.from(json), isEdited: true };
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
    typeof timestamp === 'string' && /^\d{4}-\d\d/.test(timestamp)
      ? (parseTime(timestamp, { zone: 'process', hasUtcDates: true }) ?? Number.NaN)
      : timestamp;
  if (typeof time === 'number' && Number.isSafeInteger(time) && time >= -1) return time;
  if (typeof timestamp === 'string' && Number.isNaN(time))
    throw new InvalidMessageError(
      'The timestamp {0} is not a valid date. Check the month, day and time, and write a time zone as an offset such as +09:00.',
      timestamp.slice(0, 40),
    );
  throw new InvalidMessageError('"{0}" must be milliseconds since 1970, a date, or null.', 'timestamp');
}

function parseHeaders(headers: unknown, line: string): readonly RecordHeader[] {
  if (headers === undefined || headers === null || headers === '') return [];
  const template = '"{0}" must be a list of name and value pairs, such as [["source", "web"]].';
  if (typeof headers !== 'object') throw new InvalidMessageError(template, 'headers');
  const items: readonly unknown[] = Array.isArray(headers) ? headers : Object.entries(headers);
  return items.map((item, index) => {
    const [key, raw, text] = Array.isArray(item) ? item : isObject(item) ? [item.key, item.value] : [];
    const isScalar = typeof raw === 'number' || typeof raw === 'boolean';
    const value = isScalar ? findHeaderSource(line, index, key) : raw;
    if (typeof key !== 'string' || value === undefined) throw new InvalidMessageError(template, 'headers');
    if (!isBytesJson(value))
      throw new InvalidMessageError(
        'The header "{0}" must be text, a number, true, false or null. Write JSON as a string.',
        key,
      );
    checkText(key, 'headers');
    const bytes = parseBytes(value, 'headers', '');
    if (text !== undefined && (bytes === null || !isDecodingOfHeader(String(text), key, bytes))) {
      throw new InvalidMessageError(
        'The third item of the header "{0}" does not match its bytes. Edit the second item, and remove the third.',
        key,
      );
    }
    return { key, value: bytes };
  });
}

function isBytesJson(value: unknown): boolean {
  return value === null || typeof value === 'string' || isBase64(value);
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

/** Returns the source text of each member of an object. As in `JSON.parse`, the last duplicate wins. */
export function rawJsonMembers(text: string): ReadonlyMap<string, string> {
  const members = new Map<string, string>();
  let name: string | undefined;
  for (const { start, end } of topLevelRanges(text)) {
    const source = text.slice(start, end);
    if (name === undefined) {
      name = JSON.parse(source) as string;
    } else {
      members.set(name, source);
      name = undefined;
    }
  }
  return members;
}

interface TextRange {
  readonly start: number;
  readonly end: number;
}

const token = /["[\]{},:]|[^\s"[\]{},:]+/g;

/** Yields the range of each top-level item. For an object, names and values alternate. */
export function* topLevelRanges(text: string): Generator<TextRange> {
  const tokens = new RegExp(token);
  let depth = 0;
  let start = 0;
  for (let match = tokens.exec(text); match !== null; match = tokens.exec(text)) {
    const [symbol] = match;
    if (symbol === ',' || symbol === ':') continue;
    if (symbol === ']' || symbol === '}') depth -= 1;
    else if (depth === 1) start = match.index;
    if (symbol === '"') tokens.lastIndex = findStringEnd(text, match.index);
    if (symbol === '[' || symbol === '{') depth += 1;
    else if (depth === 1) yield { start, end: tokens.lastIndex };
  }
}

/** Uses `indexOf`, because a regular expression cannot handle a string of several megabytes. */
function findStringEnd(text: string, start: number): number {
  for (let end = text.indexOf('"', start + 1); ; end = text.indexOf('"', end + 1)) {
    let before = end - 1;
    while (text[before] === '\\') before -= 1;
    if ((end - before) % 2 === 1) return end + 1;
  }
}
