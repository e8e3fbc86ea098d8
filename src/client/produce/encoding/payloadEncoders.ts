/** Encodes the keys and values of a message file with a schema or with a format such as `long`. */

import { isUtf8 } from 'node:buffer';
import { fillPlaceholders } from '../../../base/localizer.ts';
import { escapeUnprintable } from '../../../base/text/textWidth.ts';
import { type DataFormat, decodeWithFormat, encodeWithFormat } from '../../../formats/kafkaFile/formats.ts';
import { truncateText } from '../../../formats/kafkaFile/syntax.ts';
import { listOverrides, type SchemaConflict } from '../../../formats/messages/chooseSchema.ts';
import {
  checksumFieldNames,
  exactFieldNames,
  isBase64,
  schemaFieldNames,
} from '../../../formats/messages/jsonLines/jsonLine.ts';
import type { JsonMembers, ParsedMessage } from '../../../formats/messages/jsonLines/readJsonLine.ts';
import { LineError, type LineErrorCode } from '../../../formats/messages/lineError.ts';
import type { MessageToSend } from '../../../formats/messages/message.ts';
import { type RecordHeader, type RecordSide, readFrame } from '../../../formats/schema/wire.ts';
import type { TopicEncoder } from '../../schemas/encoder.ts';

export interface PayloadEncoder {
  readonly format: DataFormat;
  /** Set if the format is a schema format. */
  readonly schema?: TopicEncoder | undefined;
  /**
   * True if a command-line option selected the encoder. Exported messages are then encoded again. With the
   * default encoder of a topic, they keep their bytes.
   */
  readonly isExplicit: boolean;
  /** The reason why the topic's schema cannot be chosen or used. New data is then rejected. */
  readonly conflict?: SchemaConflict | undefined;
}

export type PayloadEncoders = ReadonlyMap<RecordSide, PayloadEncoder>;

/** A key or value that its schema or format cannot represent. */
export class EncodingError extends LineError {
  override code: LineErrorCode = 'notEncodable';
}

const errorTemplates = { key: 'The key cannot be encoded. {0}', value: 'The value cannot be encoded. {0}' };

/**
 * Encodes a value that has no key.
 * @throws {EncodingError}
 */
export function encodeValue(value: Buffer, encoders: PayloadEncoders, line: number): Uint8Array {
  const [keyEncoder, encoder] = [encoders.get('key'), encoders.get('value')];
  if (keyEncoder?.isExplicit) {
    const error = new EncodingError(
      line,
      'A format or a schema is selected for the key, but there is no key.',
    );
    throw error.withRemedies('notEncodable', { option: 'key' });
  }
  if (encoder === undefined || isPlainString(encoder.format)) return value;
  if (!isUtf8(value))
    throw withOverrides(new EncodingError(line, 'This is not valid UTF-8.'), 'value', encoder);
  const encoded = encodeText(value.toString(), encoder);
  if (typeof encoded !== 'string') return encoded;
  throw withOverrides(new EncodingError(line, errorTemplates.value, encoded), 'value', encoder);
}

function isPlainString(format: DataFormat): boolean {
  return format.name === 'string' && format.encoding === 'utf8';
}

/** Adds the options that override the topic's encoder. */
export function withOverrides(
  error: EncodingError,
  side: RecordSide,
  encoder: PayloadEncoder,
): EncodingError {
  const { conflict, format, schema, isExplicit } = encoder;
  if (conflict !== undefined) {
    // A conflict with the cluster file is no fault of the data.
    const concernsFile = ['notApplied', 'notCompared', 'invalidClusterFile'].includes(conflict.code);
    const reported = concernsFile ? new EncodingError(error.line, '{0}', conflict.text) : error;
    return reported.withRemedies(conflict.code, ...conflict.remedies);
  }
  if (isExplicit) return error;
  const remedies = listOverrides(side).filter(
    ({ option }) => format.name === 'schema' || option !== `${side}-schema`,
  );
  if (schema?.messages.length) remedies.unshift({ option: `${side}-message`, goal: remedies[0]?.goal });
  return error.withRemedies(error.code, ...remedies);
}

/**
 * Encodes a key that a field or a plain message contains. Quotes in it are a part of the key.
 * @throws {EncodingError}
 */
export function encodeKey(text: string, encoders: PayloadEncoders, line: number): MessageToSend['key'] {
  const message = { key: Buffer.from(text), value: null };
  const members = new Map([['key', JSON.stringify(text)]]);
  return encodeMessage({ message, members, editedSides: [] }, encoders, line).key;
}

/**
 * Encodes a key that the user has typed. If it is one JSON string that the key's schema accepts, it means its
 * content, as in a `.kafka` file and in Confluent's console producer.
 * @throws {EncodingError}
 */
export function encodeTypedKey(text: string, encoders: PayloadEncoders, line: number): MessageToSend['key'] {
  const encoder = encoders.get('key');
  const encoded = encoder?.schema && /^\s*"/.test(text) ? encodeText(text, encoder) : undefined;
  return encoded instanceof Uint8Array ? encoded : encodeKey(text, encoders, line);
}

/**
 * Encodes the key and value of a message from their JSON. A header that identifies their old schema is
 * dropped. A null key or value stays null.
 * @throws {LineError}
 */
export function encodeMessage(parsed: EncoderInput, encoders: PayloadEncoders, line: number): MessageToSend {
  for (const side of parsed.editedSides) if (!encoders.has(side)) throw createMissingEncoderError(line, side);
  let { message } = parsed;
  if (encoders.size === 0) return message;
  for (const [side, encoder] of encoders)
    if (needsEncoding(parsed, side, encoder))
      message = withPayload(message, side, encodeSide(parsed.members, side, encoder, line));
  return message;
}

/** A decoded key or value of an export was edited, and its schema or format is unknown. */
function createMissingEncoderError(line: number, side: RecordSide): LineError {
  const template =
    '"{0}" was edited, but no schema or format is selected to encode it. Set one in .eddy/schemas.json, or remove "{1}" to send the text.';
  const goal = 'To encode it only this time, {0}.';
  return new LineError(line, template, side, exactFieldNames[side]).withRemedies(
    'missingEncoder',
    { option: `${side}-schema`, goal },
    { option: `${side}-format`, goal },
  );
}

type EncoderInput = Pick<ParsedMessage, 'message' | 'editedSides' | 'encodedSides' | 'members'>;

export function needsEncoding(parsed: EncoderInput, side: RecordSide, encoder: PayloadEncoder): boolean {
  const bytes = parsed.message[side];
  if (!bytes || parsed.encodedSides?.includes(side)) return false;
  return parsed.editedSides.includes(side) || !keepsBytes(parsed.members, side, bytes, encoder);
}

/** Replaces the key or the value, and drops a header that identifies its old schema. */
export function withPayload(message: MessageToSend, side: RecordSide, bytes: Uint8Array): MessageToSend {
  const headers = (message.headers ?? []).filter(
    (header) => readFrame(side, noBytes, [header]) === undefined && !declaresJsonEncoding(header, side),
  );
  // The fields are copied by name, because spreading them is slow.
  const { partition, timestamp, key, value } = message;
  if (side === 'key') return { partition, timestamp, key: bytes, value, headers };
  return { partition, timestamp, key, value: bytes, headers };
}

/** With this header, Apicurio's deserializer would parse binary Avro as JSON. */
function declaresJsonEncoding({ key, value }: RecordHeader, side: RecordSide): boolean {
  return key === `apicurio.${side}.encoding` && value !== null && Buffer.from(value).toString() === 'JSON';
}

const noBytes = new Uint8Array();

function keepsBytes(
  members: JsonMembers,
  side: RecordSide,
  bytes: Uint8Array,
  encoder: PayloadEncoder,
): boolean {
  const { format, schema, isExplicit } = encoder;
  if (schema !== undefined && isExplicit) return false;
  const [json = 'null', exactJson] = [members.get(side), members.get(exactFieldNames[side])];
  const isBinary = isBase64Json(exactJson ?? json);
  const wasDecoded = members.has(schemaFieldNames[side]) || members.has(checksumFieldNames[side]);
  // The user has removed the bytes of a decoded side, so only its JSON is left.
  if (wasDecoded && exactJson === undefined) return isBinary && !isExplicit;
  if (!isExplicit && members.has('offset')) return true;
  if (format.name === 'schema') return isBinary || members.has(schemaFieldNames[side]);
  if (exactJson === undefined) return isBinary;
  // JSON cannot represent every detail of the bytes, such as the width of a number in MessagePack.
  const decoded = decodeWithFormat(bytes, format);
  return !isExplicit || ('value' in decoded && [json, unquote(json)].includes(decoded.value));
}

function encodeSide(
  members: JsonMembers,
  side: RecordSide,
  encoder: PayloadEncoder,
  line: number,
): Uint8Array {
  const json = members.get(side) ?? 'null';
  const wasDecoded = members.has(exactFieldNames[side]);
  if (!wasDecoded && isBase64Json(json)) {
    const template = '"{0}" contains undecoded bytes. Export it again with its registry or its schema.';
    throw new EncodingError(line, template, side);
  }
  const [first, fallback] = listInterpretations(json, wasDecoded, encoder);
  const encoded = encodeText(first, encoder);
  if (typeof encoded !== 'string') return encoded;
  const second = fallback === undefined ? encoded : encodeText(fallback, encoder);
  if (typeof second !== 'string') return second;
  const mayBeValue = encoder.isExplicit && side === 'value' && !members.has('offset');
  const error = new EncodingError(line, errorTemplates[side], encoded);
  if (!mayBeValue) throw withOverrides(error, side, encoder);
  const goal = 'If the whole line is the value, {0}.';
  throw error.withRemedies('notEncodable', { option: 'format', value: 'text', goal });
}

/**
 * Returns the texts to try, the likelier one first. For a format that takes JSON, a string is ambiguous. It
 * can be a plain string, or contain JSON text, as in CSV cells and in the export of a topic without a schema.
 */
function listInterpretations(
  json: string,
  wasDecoded: boolean,
  { format }: PayloadEncoder,
): readonly [string, string?] {
  if (!['schema', 'json', 'msgpack'].includes(format.name)) return [unquote(json)];
  if (wasDecoded || !json.startsWith('"')) return [json];
  const content = unquote(json);
  return /^\s*[{[]/.test(content) ? [content, json] : [json, content];
}

function unquote(json: string): string {
  return json.startsWith('"') ? JSON.parse(json) : json;
}

function isBase64Json(json: string): boolean {
  return json.includes('"base64"') && isBase64(JSON.parse(json));
}

const integerPattern = /^\s*[+-]?(?:\d+|0x[\da-f]+)\s*$/i;
const decimalPattern = /^\s*(?:[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][+-]?\d+)?|NaN|[+-]?Infinity)\s*$/;

/** `encodeWithFormat` ignores the text after a number, so it would encode "1,5" as 1. */
const numberPatterns: Partial<Record<DataFormat['name'], RegExp>> = {
  short: integerPattern,
  integer: integerPattern,
  long: integerPattern,
  float: decimalPattern,
  double: decimalPattern,
};

/**
 * Returns the bytes, or the reason why the text cannot be encoded. The reason may quote untrusted text and is
 * printed to a terminal, so its control characters are escaped.
 */
function encodeText(text: string, { format, schema, conflict }: PayloadEncoder): Uint8Array | string {
  if (conflict !== undefined) return escapeUnprintable(conflict.text);
  if (schema !== undefined) {
    const encoded = schema.encode(text);
    if (encoded.problems === undefined) return encoded.bytes;
    const messages = encoded.problems.map(({ start, message }) => `Character ${start + 1}: ${message}`);
    return escapeUnprintable(messages.join(' '));
  }
  if (numberPatterns[format.name]?.test(text) === false)
    return escapeUnprintable(`"${truncateText(text)}" cannot be encoded as ${format.name}.`);
  const encoded = encodeWithFormat(text, format);
  if ('value' in encoded) return encoded.value;
  return escapeUnprintable(fillPlaceholders(encoded.problem.template, ...encoded.problem.values));
}
