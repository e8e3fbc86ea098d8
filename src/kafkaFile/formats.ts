/**
 * Formats of keys and values: `string(base64)`, `long` … Text to bytes and back. Numbers are big-endian,
 * as Kafka's own serializers write them.
 */

import { formatOfKind, readOrigin } from '../schema/origin.ts';
import type { Schema } from '../schema/schema.ts';
import { readSchemaFormat, type SchemaFormat } from './schemaFormat.ts';
import { problem, type Read, shortened } from './syntax.ts';
import { formats } from './vocabulary.ts';

export const encodings = ['utf8', 'utf16le', 'base64', 'latin1', 'hex', 'ascii'] as const;
/** Node's other names for them. */
const aliases = new Map([
  ['utf-8', 'utf8'],
  ['utf-16le', 'utf16le'],
  ['ucs2', 'utf16le'],
  ['ucs-2', 'utf16le'],
  ['binary', 'latin1'],
]);

export type Encoding = (typeof encodings)[number];

export type Format =
  | { readonly name: 'string'; readonly encoding: Encoding }
  | { readonly name: 'double' | 'float' | 'integer' | 'long' | 'short' }
  | SchemaFormat
  /** Consumers only: not shown. */
  | { readonly name: 'none' };

/** Makes the bytes of a schema format, with their frame. */
export type Encoder = Pick<Schema, 'encode'>;

export const plainText: Format = { name: 'string', encoding: 'utf8' };

/** Reads `name` or `name(argument)`; `none` only where `forConsumer`. Problems point into the text. */
export function readFormat(text: string, forConsumer: boolean): Read<Format> {
  const match = /^([^(]*)(?:\(([^)]*)\)?)?/.exec(text);
  const name = (match?.[1] ?? '').trim();
  const argument = (match?.[2] ?? '').split(',')[0]?.trim() ?? '';
  const span = { start: 0, end: name.length };
  switch (name) {
    case '':
      if (text === '') return { value: plainText };
      break;
    case 'string':
      return readEncoding(text, argument);
    case 'double':
    case 'float':
    case 'integer':
    case 'long':
    case 'short':
      return { value: { name } };
    case 'none':
      if (forConsumer) {
        return { value: { name } };
      }
      break;
    case 'avro':
      return readSchemaFormat(text, 'AVRO');
    case 'protobuf':
      return readSchemaFormat(text, 'PROTOBUF');
    case 'json-schema':
      return readSchemaFormat(text, 'JSON');
  }
  const known = formats
    .flatMap(({ text, only }) => (forConsumer || only === undefined ? text : []))
    .join(', ');
  return { problem: problem('format', 'error', span, 'Unknown format "{0}". Use one of: {1}.', name, known) };
}

/** The format with the schema that `key-schema:` or `value-schema:` names. Problems point into that text. */
export function withSchema(format: Format, text: string): Read<Format> {
  if (text === '') return { value: format };
  if (format.name === 'schema' && format.origin.type !== 'file') {
    return { value: { ...format, origin: readOrigin(text) } };
  }
  const template =
    format.name === 'schema'
      ? 'The format already names a schema file. Remove that file or "{0}".'
      : 'Schema "{0}" requires the format avro, protobuf, or json-schema.';
  return { problem: problem('schema', 'error', { start: 0, end: text.length }, template, text) };
}

function readEncoding(text: string, argument: string): Read<Format> {
  const name = argument.toLowerCase() || 'utf8';
  const encoding = encodings.find((each) => each === (aliases.get(name) ?? name));
  if (encoding !== undefined) {
    return { value: { name: 'string', encoding } };
  }
  const start = text.indexOf(argument, text.indexOf('('));
  const span = { start, end: start + argument.length };
  const template = 'Unknown encoding "{0}". Use one of: {1}.';
  return { problem: problem('encoding', 'error', span, template, argument, encodings.join(', ')) };
}

/** The bytes of a text in a format; the problem says why the text cannot be written so. */
export function encode(text: string, format: Format, encoder?: Encoder): Read<Uint8Array> {
  switch (format.name) {
    case 'schema':
      return encoder === undefined ? unwritable(text, formatOfKind[format.kind]) : encodeJson(text, encoder);
    case 'string':
      return encodeText(text, format.encoding);
    case 'double':
      return encodeNumber(text, 8, (bytes, value) => bytes.writeDoubleBE(value));
    case 'float':
      return encodeNumber(text, 4, (bytes, value) => bytes.writeFloatBE(value));
    case 'integer':
      return encodeInteger(text, 4, (bytes, value) => bytes.writeInt32BE(Number(value)));
    case 'long':
      return encodeInteger(text, 8, (bytes, value) => bytes.writeBigInt64BE(value));
    case 'short':
      return encodeInteger(text, 2, (bytes, value) => bytes.writeInt16BE(Number(value)));
    case 'none':
      return { value: Buffer.alloc(0) };
  }
}

function encodeJson(text: string, encoder: Encoder): Read<Uint8Array> {
  const encoded = encoder.encode(text);
  if (encoded.problems === undefined) return { value: encoded.bytes };
  const first = encoded.problems[0] ?? { start: 0, end: text.length, message: '' };
  const template = 'The message does not match its schema. {0} Near: {1}';
  const found = shortened(text.slice(first.start).replace(/\s+/g, ' '));
  return { problem: problem('schema-value', 'error', first, template, first.message, found) };
}

function encodeText(written: string, encoding: Encoding): Read<Uint8Array> {
  const text = encoding === 'hex' ? written.replace(/\s/g, '') : written;
  const fits =
    encoding === 'hex'
      ? /^(?:[0-9a-fA-F]{2})*$/.test(text)
      : encoding === 'base64'
        ? /^[A-Za-z0-9+/_-]*={0,2}$/.test(text.replace(/\s/g, ''))
        : (encoding !== 'latin1' && encoding !== 'ascii') || !/[^\0-\xff]/.test(text);
  return fits ? { value: Buffer.from(text, encoding) } : unwritable(written, encoding);
}

function encodeNumber(
  text: string,
  size: number,
  write: (bytes: Buffer, value: number) => void,
): Read<Uint8Array> {
  const value = Number.parseFloat(text);
  if (Number.isNaN(value) && text.trim() !== 'NaN') {
    return unwritable(text, 'number');
  }
  const bytes = Buffer.alloc(size);
  write(bytes, value);
  return { value: bytes };
}

/** Whole numbers go through bigint: a long has more digits than a JavaScript number keeps. */
function encodeInteger(
  text: string,
  size: number,
  write: (bytes: Buffer, value: bigint) => void,
): Read<Uint8Array> {
  const match = /^\s*([+-]?)(0[xX][0-9a-fA-F]+|\d+)/.exec(text);
  const digits = match?.[2];
  if (digits === undefined) {
    return unwritable(text, 'integer');
  }
  const value = match?.[1] === '-' ? -BigInt(digits) : BigInt(digits);
  if (BigInt.asIntN(size * 8, value) !== value) {
    return unwritable(text, `${size}-byte integer`);
  }
  const bytes = Buffer.alloc(size);
  write(bytes, value);
  return { value: bytes };
}

function unwritable(text: string, what: string): Read<Uint8Array> {
  const span = { start: 0, end: text.length };
  return {
    problem: problem(
      'value-encoding',
      'error',
      span,
      '"{0}" cannot be encoded as {1}.',
      shortened(text),
      what,
    ),
  };
}

/** The text of bytes in a format; '' for `none`; the problem says why the bytes are not of that format. */
export function decode(bytes: Uint8Array, format: Format): Read<string> {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  switch (format.name) {
    // What its schema has not decoded stays hex.
    case 'schema':
      return { value: buffer.toString('hex') };
    case 'string':
      return { value: buffer.toString(format.encoding) };
    case 'double':
      return sized(buffer, 8, format.name, () => String(buffer.readDoubleBE()));
    case 'float':
      return sized(buffer, 4, format.name, () => String(buffer.readFloatBE()));
    case 'integer':
      return sized(buffer, 4, format.name, () => String(buffer.readInt32BE()));
    case 'long':
      return sized(buffer, 8, format.name, () => String(buffer.readBigInt64BE()));
    case 'short':
      return sized(buffer, 2, format.name, () => String(buffer.readInt16BE()));
    case 'none':
      return { value: '' };
  }
}

function sized(buffer: Buffer, size: number, name: string, read: () => string): Read<string> {
  if (buffer.length === size) {
    return { value: read() };
  }
  const template = 'A {0} value must be {1} bytes long, but this one has {2}.';
  const values = [name, String(size), String(buffer.length)];
  return { problem: problem('value-encoding', 'error', { start: 0, end: 0 }, template, ...values) };
}
