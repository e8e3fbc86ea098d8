/**
 * Converts a message to one line of JSON, which `readJsonLine.ts` converts back without loss. Exports,
 * published files and the command line share this format:
 * `{"partition":0,"offset":7,"timestamp":1790000000000,"key":"a","value":"…","headers":[["source","web"]]}`
 * Text is a string, and binary data is `{"base64":"…"}`. A decoded key or value is written as JSON, together
 * with its bytes and a checksum that reveals an edit of the JSON.
 */
import { isObject } from '../../../base/json/isObject.ts';
import { tryParseJson } from '../../../base/json/tryParseJson.ts';
import type { RecordSide } from '../../schema/wire.ts';
import { asBuffer, decodeLosslessText } from '../bytes.ts';
import { schemaFields } from '../decoded.ts';
import type { StoredRecord } from '../message.ts';
import { jsonChecksum } from './jsonChecksum.ts';

export type JsonLineRecord = Pick<
  StoredRecord,
  'partition' | 'offset' | 'timestamp' | 'key' | 'value' | 'headers' | 'decoded' | 'transaction'
>;

/** The fields that contain the bytes of a decoded key or value. */
export const exactFieldNames = { key: 'exactKey', value: 'exactValue' } as const;
export const checksumFieldNames = { key: 'keyChecksum', value: 'valueChecksum' } as const;
export const schemaFieldNames = { key: 'keySchema', value: 'schema' } as const;

/** The result has no line ending. */
export function writeJsonLine(record: JsonLineRecord): string {
  const { partition, offset, timestamp, headers } = record;
  // The decoded text of a binary header is a third item, so that the first two are always the exact header.
  const headerPairs = headers.map(({ key, value }, index) => {
    const text = record.decoded?.headers?.[index];
    return `[${toJsonString(key)},${bytesToJson(value)}${text === undefined ? '' : `,${toJsonString(text)}`}]`;
  });
  const position = `"partition":${partition},"offset":${offset},"timestamp":${timestamp < 0 ? 'null' : timestamp}`;
  const uncommitted = getUncommittedStatus(record);
  const mark = uncommitted === null ? '' : `,"transaction":"${uncommitted}"`;
  return `{${position},${formatSideMembers(record, 'key')},${formatSideMembers(record, 'value')},"headers":[${headerPairs.join(',')}]${mark}}`;
}

export function getUncommittedStatus({ transaction }: JsonLineRecord): 'aborted' | 'open' | null {
  return transaction === undefined || transaction.outcome === 'committed' ? null : transaction.outcome;
}

/** Returns true if an export marks the message's transaction as aborted or open. */
export function isUncommitted(members: Pick<ReadonlyMap<string, string>, 'get'>): boolean {
  const json = members.get('transaction');
  return json === '"aborted"' || json === '"open"';
}

/**
 * Formats the `"key"` or `"value"` member. For decoded data, it adds the schema and the exact bytes, which
 * are used for publishing.
 */
export function formatSideMembers(record: JsonLineRecord, side: RecordSide): string {
  const exact = bytesToJson(record[side]);
  const decoded = record.decoded?.[side];
  if (decoded?.json === undefined) return `"${side}":${exact}`;
  const schema = decoded.schema
    ? `,"${schemaFieldNames[side]}":${JSON.stringify(schemaFields(decoded.schema))}`
    : '';
  return `"${side}":${escapeUnsafeCharacters(decoded.json + schema)},${formatExactMembers(side, exact, decoded.json)}`;
}

/** Formats the members for the bytes of a side, and for the checksum of the JSON that is shown instead. */
export function formatExactMembers(side: RecordSide, exact: string, json: string): string {
  return `"${exactFieldNames[side]}":${exact},"${checksumFieldNames[side]}":"${jsonChecksum(json)}"`;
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
export function escapeUnsafeCharacters(json: string): string {
  return json.replace(
    /[\x7f-\x9f\u2028\u2029]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

/** Returns true if the line is in the message format. Otherwise, the whole line is a value. */
export function isMessageLine(line: string): boolean {
  const parsed = parseObject(line);
  return 'value' in parsed && listForeignFields(parsed).length === 0;
}

export function isKeyedMessage(json: string): boolean {
  return json.includes('"key"') && isMessageLine(json);
}

/** Returns the fields that prevent an object from being a message, if it may be intended as one. */
export function listExtraFields(json: string): readonly string[] {
  const parsed = parseObject(json);
  if (!('value' in parsed)) return [];
  if ('key' in parsed) return listForeignFields(parsed);
  return listUnknownFields(Object.keys(parsed)).length > 0 ? [] : listUnsendableFields(parsed);
}

type Fields = Readonly<Record<string, unknown>>;

/** The fields of an export that are not sent, with a pattern for the JSON that exports write. */
const metadataPatterns: Readonly<Record<string, RegExp>> = {
  topic: /^"[\w.-]*"$/,
  offset: /^"?(?:\d*|-1)"?$/,
  size: /^"?\d*"?$/,
  transaction: /^"(?:aborted|open|)"$/,
  keySchema: /^\{/,
};
const metadataNames = Object.keys(metadataPatterns);

/** Returns the fields with a name or a value that no export writes. */
function listForeignFields(fields: Fields): readonly string[] {
  const mismatched = metadataNames.filter((name) => {
    const value = fields[name] ?? null;
    // The topic is not sent, so a message with a key can have any text there, such as a placeholder.
    if (name === 'topic' && typeof value === 'string' && 'key' in fields) return false;
    return (
      value !== null &&
      !metadataPatterns[name]?.test(typeof value === 'object' ? '{}' : JSON.stringify(value))
    );
  });
  return [...listUnknownFields(Object.keys(fields)), ...mismatched, ...listUnsendableFields(fields)];
}

/**
 * Returns the partition, timestamp and headers if they seem to be the user's data. Next to a key or an
 * offset, or if they are almost valid, they are mistakes that the reader reports.
 */
function listUnsendableFields(fields: Fields): readonly string[] {
  if ('key' in fields || 'offset' in fields) return [];
  const { partition, timestamp, headers } = fields;
  const names: string[] = [];
  if (typeof partition === 'string' && !/^-?\d*$/.test(partition)) names.push('partition');
  const isOtherText = typeof timestamp === 'string' && !/^(?:\d*$|\d{4}-\d\d)/.test(timestamp);
  const isFraction = typeof timestamp === 'number' && !Number.isInteger(timestamp);
  if (isOtherText || isFraction || isObject(timestamp)) names.push('timestamp');
  if (Array.isArray(headers) && typeof headers[0] === 'string') names.push('headers');
  return names;
}

type FieldNames = Pick<ReadonlySet<string>, 'has'>;

/** Returns true if a field with the name of an export's field is not sent, and may be the user's data. */
export function isDroppedField(name: string, fields: FieldNames): boolean {
  if (name === 'transaction') return true;
  if (name !== 'offset' && name !== 'topic' && name !== 'size') return false;
  return !fields.has('partition') || !fields.has('offset');
}

/** Returns true if a field can belong to a message as well as to a row of data, such as a measurement. */
export function isAmbiguousField(name: string, fields: FieldNames): boolean {
  if (name === 'size' || name === 'transaction') return !fields.has('offset') || !describesMessage(fields);
  return (name === 'timestamp' || name === 'offset' || name === 'topic') && !describesMessage(fields);
}

function describesMessage(fields: FieldNames): boolean {
  return ['key', 'headers', 'partition', 'exactValue'].some((name) => fields.has(name));
}

function parseObject(json: string): Fields {
  const parsed = tryParseJson(json);
  return isObject(parsed) ? parsed : {};
}

export function listUnknownFields(names: readonly string[]): readonly string[] {
  // Ordinary JSON values often have a "schema" field, so it counts only next to a decoded value.
  const isDecoded = names.includes('exactValue') || names.includes('valueChecksum');
  return omitHistoryFields(names).filter(
    (name) => !exportFieldNames.has(name) && !(isDecoded && name === 'schema'),
  );
}

const historyFieldNames: ReadonlySet<string> = new Set([
  'publisher',
  'publisherProgram',
  'exceptional',
  'deliveries',
  'deadLetters',
  'original',
  'hasDeadLetterGap',
  'possibleOriginalCount',
  'possibleDeadLetter',
]);

/** Removes the fields of `read --deliveries`. Other data can have these names, but has no offset. */
export function omitHistoryFields(names: readonly string[]): readonly string[] {
  const hasHistory = ['deliveries', 'publisher', 'offset'].every((name) => names.includes(name));
  return hasHistory ? names.filter((name) => !historyFieldNames.has(name)) : names;
}

/** Returns true if a line that is not valid JSON was probably meant to be in the message format. */
export function looksLikeMessage(line: string): boolean {
  const firstName = /^\{\s*["']?(\w+)["']?\s*:/.exec(line)?.[1] ?? '';
  return exportFieldNames.has(firstName) && /\bvalue["']?\s*:/.test(line);
}

/** The fields that exports and samples write. */
export const exportFieldNames: ReadonlySet<string> = new Set([
  'topic',
  'partition',
  'offset',
  'timestamp',
  'key',
  'keySchema',
  'exactKey',
  'keyChecksum',
  'value',
  'exactValue',
  'valueChecksum',
  'headers',
  'size',
  'transaction',
  'key-format',
  'key-schema',
  'value-format',
  'value-schema',
]);

export function isBase64(value: unknown): value is { readonly base64: string } {
  return isObject(value) && typeof value.base64 === 'string' && Object.keys(value).length === 1;
}
