/**
 * Reads a message in the format of `jsonLine.ts` from UTF-8 bytes. Only the members that need a conversion
 * are parsed. Other keys and values share the memory of the input.
 */
import { isObject } from '../../../base/json/isObject.ts';
import { parseTime } from '../../../base/time/parseTime.ts';
import type { Zone } from '../../../base/time/timeZone.ts';
import type { RecordSide } from '../../schema/wire.ts';
import { isDecodingOfHeader } from '../formats/headers.ts';
import { findJsonError } from '../json/jsonDocument.ts';
import { isDigit, type JsonEntry } from '../json/jsonScanner.ts';
import { RawJson } from '../json/rawJson.ts';
import type { MessageToSend, RecordHeader } from '../message.ts';
import { jsonChecksum } from './jsonChecksum.ts';
import {
  checksumFieldNames,
  exactFieldNames,
  exportFieldNames,
  isBase64,
  listUnknownFields,
  schemaFieldNames,
} from './jsonLine.ts';
import { restoreIntegers } from './restoreIntegers.ts';

/**
 * The reason why a text is not a valid message. `template` is an English string for localization, with
 * placeholders such as `{0}`.
 */
interface MessageParseError {
  readonly template: string;
  readonly values: readonly string[];
  readonly isSyntaxError?: true;
}

/** The JSON text of each member of a message, by name. */
export type JsonMembers = Pick<ReadonlyMap<string, string>, 'get' | 'has'>;

export interface ParsedMessage {
  readonly message: MessageToSend;
  /** The decoded sides that were edited after the export. `message` has their text, which needs encoding. */
  readonly editedSides: readonly RecordSide[];
  /** The sides that are already encoded for the target. */
  readonly encodedSides?: readonly RecordSide[] | undefined;
  /** True if the bytes of a decoded side are used without a checksum, so that an edit would be lost. */
  readonly isUnchecked: boolean;
  /** True if `members` and `message` have the originals of integers that were rounded after the export. */
  readonly isRestored?: true;
  readonly unknownFields: readonly string[];
  /** The source of the message, for encoders. */
  readonly members: JsonMembers;
}

export type MessageParseResult = ParsedMessage | { readonly parseError: MessageParseError };

const none: readonly never[] = [];

/**
 * Parses one JSON line. Only `value` is required, and unknown fields are ignored. If a key or value is not a
 * string, null or base64 object, its JSON text is sent exactly as written. Headers can also be one object or
 * a list of objects, and the timestamp can be a date.
 * @param bytes valid UTF-8, which must not change while the message is in use
 * @param zone the zone of a timestamp that has none
 */
export function readJsonLine(bytes: Buffer, start = 0, end = bytes.length, zone?: Zone): MessageParseResult {
  const json = RawJson.scan(bytes, start, end);
  if (json === undefined) {
    const reason = findJsonError(bytes.toString('utf8', start, end)) ?? '';
    return { parseError: { template: 'This is not valid JSON: {0}', values: [reason], isSyntaxError: true } };
  }
  try {
    return toMessage(json, zone);
  } catch (error) {
    return toParseError(error);
  }
}

/** Like `readJsonLine`, for a string. Lone surrogates are escaped, because UTF-8 cannot represent them. */
export function readJsonText(text: string, zone?: Zone): MessageParseResult {
  // This test is much faster than a pattern that reads code points.
  if (!/[\ud800-\udfff]/.test(text)) return readJsonLine(Buffer.from(text), 0, undefined, zone);
  const escapeUnit = (unit: string): string => JSON.stringify(unit).slice(1, -1);
  return readJsonLine(Buffer.from(text.replace(/\p{Surrogate}/gu, escapeUnit)), 0, undefined, zone);
}

/** Returns the offset that a message had in the topic from which it was exported. */
export function readExportedOffset({ message, members }: ParsedMessage): number | undefined {
  const offset = message.partition === undefined ? Number.NaN : Number(members.get('offset'));
  return Number.isSafeInteger(offset) ? offset : undefined;
}

/** The parsed members of a message whose key and value are text. A missing member is undefined. */
export interface TextFields {
  readonly topic?: string | undefined;
  readonly partition: unknown;
  readonly offset: unknown;
  readonly timestamp: unknown;
  readonly key: string | null;
  readonly value: string | null;
  readonly headers: unknown;
  readonly transaction?: string | undefined;
}

/** Returns the same result as `readJsonLine` for the JSON of the fields. */
export function readTextFields(fields: TextFields, zone?: Zone): MessageParseResult {
  try {
    const message = {
      partition: parsePartition(fields.partition),
      timestamp: parseTimestamp(fields.timestamp, zone),
      key: parseBytes(fields.key, 'key') ?? undefined,
      value: parseBytes(fields.value, 'value'),
      headers: parseHeaders(fields.headers),
    };
    const members: JsonMembers = {
      has: (name) => fields[name as keyof TextFields] !== undefined,
      get: (name) => JSON.stringify(fields[name as keyof TextFields]),
    };
    return { message, editedSides: none, isUnchecked: false, unknownFields: none, members };
  } catch (error) {
    return toParseError(error);
  }
}

function toParseError(error: unknown): MessageParseResult {
  if (error instanceof InvalidMessageError) return { parseError: error.parseError };
  throw error;
}

/** Thrown and caught only in this file. */
class InvalidMessageError extends Error {
  readonly parseError: MessageParseError;

  constructor(template: string, ...values: readonly string[]) {
    super(template);
    this.parseError = { template, values };
  }
}

function toMessage(json: RawJson, zone: Zone | undefined): ParsedMessage {
  if (!json.isObject) throw new InvalidMessageError('This is not an object with a "value".');
  if (!json.has('value')) throw new InvalidMessageError('"value" is missing. Write null for a tombstone.');
  const partition = parsePartition(json.parse(json.find('partition')));
  const timestamp = parseTimestamp(json.parse(json.find('timestamp')), zone);
  const key = readSide(json, 'key', exactFieldNames.key);
  const value = readSide(json, 'value', exactFieldNames.value);
  const headers = readHeaders(json);
  let editedSides: readonly RecordSide[] = none;
  if (key.isEdited) editedSides = ['key'];
  if (value.isEdited) editedSides = [...editedSides, 'value'];
  const parsed: ParsedMessage = {
    message: { partition, timestamp, key: key.bytes ?? undefined, value: value.bytes, headers },
    editedSides,
    isUnchecked: key.isUnchecked ?? value.isUnchecked ?? false,
    unknownFields: findUnknownFields(json),
    members: json,
  };
  if (key.restoredJson === undefined && value.restoredJson === undefined) return parsed;
  const restored = new Map(Object.entries({ key, value }));
  const members: JsonMembers = {
    has: (name) => json.has(name),
    get: (name) => restored.get(name)?.restoredJson ?? json.get(name),
  };
  return { ...parsed, members, isRestored: true };
}

function findUnknownFields({ entries }: RawJson): readonly string[] {
  if (entries.every(({ name }) => exportFieldNames.has(name))) return none;
  return listUnknownFields([...new Set(entries.map(({ name }) => name))]);
}

interface ParsedSide {
  readonly bytes: Uint8Array | null;
  readonly isEdited?: true;
  readonly isUnchecked?: true;
  readonly restoredJson?: string | undefined;
}

function readSide(json: RawJson, side: RecordSide, exactName: string): ParsedSide {
  const exactEntry = json.find(exactName);
  if (exactEntry === undefined) return { bytes: readBytes(json, json.find(side)) };
  const exact = json.parse(exactEntry);
  if (!isBytesJson(exact))
    throw new InvalidMessageError('"{0}" must be text, null, or an object with only "base64".', exactName);
  const bytes = parseBytes(exact, side);
  const text = json.get(side);
  if (text === undefined) return { bytes };
  const [stored, actual] = [json.parse(json.find(checksumFieldNames[side])), jsonChecksum(text)];
  if (stored === actual) return { bytes };
  const ofBytes = typeof exact === 'string' ? jsonChecksum(exact) : undefined;
  if (stored === undefined && ofBytes === actual) return { bytes };
  const restored = bytes === null ? undefined : restoreIntegers(text, bytes);
  if (stored === undefined) return { bytes, isUnchecked: true, restoredJson: restored?.json };
  if (text === 'null') return { bytes: null };
  if (restored !== undefined && jsonChecksum(restored.json) === stored)
    return { bytes, restoredJson: restored.json };
  if (restored?.ambiguous !== undefined)
    throw new InvalidMessageError(
      'The number {0} was rounded, and has several possible originals. Use a tool that keeps long integers.',
      restored.ambiguous,
    );
  const restoredJson = restored?.certainJson;
  const edited = { bytes: Buffer.from(restoredJson ?? text), restoredJson };
  const wasPlainJson = stored === ofBytes && !json.has(schemaFieldNames[side]);
  return wasPlainJson ? edited : { ...edited, isEdited: true };
}

function readBytes(json: RawJson, entry: JsonEntry | undefined): Uint8Array | null {
  if (entry === undefined || json.startsWith(entry, 'n')) return null;
  if (json.startsWith(entry, '"'))
    return json.unquote(entry) ?? parseBytes(json.parse(entry) as string, entry.name);
  const parsed = json.firstNameIn(entry) === 'base64' ? json.parse(entry) : undefined;
  return isBase64(parsed) ? parseBytes(parsed, entry.name) : json.slice(entry.start, entry.end);
}

function parsePartition(partition: unknown): number | undefined {
  if (partition === undefined || partition === null) return undefined;
  if (typeof partition === 'number' && Number.isInteger(partition) && partition >= 0) return partition;
  throw new InvalidMessageError('"{0}" must be 0 or a higher whole number.', 'partition');
}

/** `null` means that the message has no timestamp. A missing field means the time of sending. */
function parseTimestamp(timestamp: unknown, zone: Zone = 'process'): number | undefined {
  if (timestamp === undefined) return undefined;
  if (timestamp === null) return -1;
  const isDate = typeof timestamp === 'string' && /^\d{4}-\d\d/.test(timestamp);
  const time = isDate ? parseTime(timestamp, { zone, hasUtcDates: true }) : timestamp;
  if (typeof time === 'number' && Number.isSafeInteger(time) && time >= -1) return time;
  if (!isDate)
    throw new InvalidMessageError('"{0}" must be milliseconds since 1970, a date, or null.', 'timestamp');
  if (time !== undefined)
    throw new InvalidMessageError(
      'The timestamp {0} is before 1970, which Kafka cannot store. Correct it, or remove it to use the current time.',
      timestamp.slice(0, 40),
    );
  throw new InvalidMessageError(
    'The timestamp {0} is not a valid date. Check the month, day and time, and write a time zone as an offset such as +09:00.',
    timestamp.slice(0, 40),
  );
}

function readHeaders(json: RawJson): readonly RecordHeader[] {
  const entry = json.find('headers');
  if (entry === undefined) return none;
  const pairs = json.readStringPairs(entry);
  if (pairs === undefined || (json.startsWith(entry, '{') && changesAsObject(pairs)))
    return parseHeaders(parseHeadersJson(json.textOf(entry)));
  for (const { key } of pairs) checkText(key, 'headers');
  return pairs;
}

/** Like `JSON.parse`, but a header value that is a number or a boolean becomes its source text. */
export function parseHeadersJson(json: string): unknown {
  const headers: unknown = JSON.parse(json);
  if (typeof headers !== 'object' || headers === null || !/[:,]\s*[-\dtf]/.test(json)) return headers;
  const quoted = listHeaderItems(JSON.parse(quoteScalars(json)));
  return listHeaderItems(headers).map((item, index) => {
    const isScalar = typeof item[1] === 'number' || typeof item[1] === 'boolean';
    return isScalar ? item.with(1, quoted[index]?.[1]) : item;
  });
}

/** Returns the name, the value and the optional decoded text of each header. */
function listHeaderItems(headers: object): readonly (readonly unknown[])[] {
  if (!Array.isArray(headers)) return Object.entries(headers);
  return headers.map((item: unknown) => {
    if (Array.isArray(item)) return item;
    return isObject(item) ? [item.key, item.value] : [];
  });
}

function quoteScalars(json: string): string {
  let isInString = false;
  return json.replace(/\\.|"|-?\d[\d.eE+-]*|true|false/g, (token) => {
    if (token === '"') isInString = !isInString;
    return isInString || token === '"' ? token : `"${token}"`;
  });
}

/** In a parsed object, numeric names come first, and each name occurs once. */
function changesAsObject(headers: readonly RecordHeader[]): boolean {
  if (headers.length < 2) return false;
  const names = new Set<string>();
  for (const { key } of headers) if (!isDigit(key.charCodeAt(0))) names.add(key);
  return names.size < headers.length;
}

function parseHeaders(headers: unknown): readonly RecordHeader[] {
  if (headers === null || headers === '') return none;
  const template = '"{0}" must be a list of name and value pairs, such as [["source", "web"]].';
  if (typeof headers !== 'object') throw new InvalidMessageError(template, 'headers');
  return listHeaderItems(headers).map(([key, value, text]) => {
    if (typeof key !== 'string' || value === undefined) throw new InvalidMessageError(template, 'headers');
    if (!isBytesJson(value))
      throw new InvalidMessageError(
        'The header "{0}" must be text, a number, true, false or null. Write JSON as a string.',
        key,
      );
    checkText(key, 'headers');
    const bytes = parseBytes(value, 'headers');
    if (text !== undefined && (bytes === null || !isDecodingOfHeader(String(text), key, bytes))) {
      throw new InvalidMessageError(
        'The third item of the header "{0}" does not match its bytes. Edit the second item, and remove the third.',
        key,
      );
    }
    return { key, value: bytes };
  });
}

type BytesJson = null | string | { readonly base64: string };

function isBytesJson(value: unknown): value is BytesJson {
  return value === null || typeof value === 'string' || isBase64(value);
}

function parseBytes(value: BytesJson, name: string): Uint8Array | null {
  if (value === null) return null;
  if (typeof value === 'string') {
    checkText(value, name);
    return Buffer.from(value);
  }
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
