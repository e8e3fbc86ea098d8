/**
 * Encodes and decodes keys and values in formats such as `string(base64)` and `long`. Numbers are big-endian,
 * as in Kafka's serializers.
 */

import { errorMessage } from '../../base/errors.ts';
import { parseJson } from '../schema/exactJson.ts';
import { formatNameByKind } from '../schema/origin.ts';
import type { Schema, SchemaProblem } from '../schema/schema.ts';
import { formatFloat } from './floats.ts';
import { decodeMessagePack, encodeMessagePack } from './messagePack.ts';
import { readSchemaFormat, readSchemaProperty, type SchemaFormat } from './schemaFormat.ts';
import { createProblem, type KafkaFileProblem, truncateText, type ValueOrProblem } from './syntax.ts';
import { formatValues } from './vocabulary.ts';

export const encodings = ['utf8', 'utf16le', 'base64', 'latin1', 'hex', 'ascii'] as const;
/** Alternative encoding names that Node accepts. */
const aliases = new Map([
  ['utf-8', 'utf8'],
  ['utf-16le', 'utf16le'],
  ['ucs2', 'utf16le'],
  ['ucs-2', 'utf16le'],
  ['binary', 'latin1'],
]);

export type Encoding = (typeof encodings)[number];

export type DataFormat =
  | { readonly name: 'string'; readonly encoding: Encoding }
  | { readonly name: 'double' | 'float' | 'integer' | 'long' | 'short' | 'uuid' | 'msgpack' }
  | { readonly name: 'json' }
  | SchemaFormat
  /** Hides the key or value. Only consumers can use it. */
  | { readonly name: 'none' };

/** Encodes text with a schema, including the wire format header. */
export type SchemaEncoder = Pick<Schema, 'encode'>;

export const plainText: DataFormat = { name: 'string', encoding: 'utf8' };

/**
 * Parses `name` or `name(argument)`. `none` is only valid for consumers. Problem offsets are relative to
 * `text`.
 */
export function readFormat(text: string, forConsumer: boolean): ValueOrProblem<DataFormat> {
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
    case 'uuid':
    case 'json':
    case 'msgpack':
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
  const supported = formatValues
    .flatMap(({ text, onlyIn }) => (forConsumer || onlyIn === undefined ? text : []))
    .join(', ');
  return {
    problem: createProblem(
      'format',
      'error',
      span,
      'Unknown format "{0}". Use one of: {1}.',
      name,
      supported,
    ),
  };
}

/**
 * Applies the schema from `key-schema:` or `value-schema:` to a format. Problem offsets are relative to
 * `text`.
 */
export function withSchema(format: DataFormat, text: string): ValueOrProblem<DataFormat> {
  if (text === '') return { value: format };
  const reject = (template: string): ValueOrProblem<DataFormat> => ({
    problem: createProblem('schema', 'error', { start: 0, end: text.length }, template, truncateText(text)),
  });
  if (format.name === 'json') {
    const origin = readSchemaProperty(text, 'JSON');
    if (origin.type === 'inline' || origin.type === 'file')
      return { value: { name: 'schema', kind: 'JSON', origin, message: undefined, keepsText: true } };
    return reject(
      'The format json needs an inline schema or file(path). For "{0}", use the format json-schema.',
    );
  }
  if (format.name !== 'schema')
    return reject('Schema "{0}" requires the format avro, protobuf, or json-schema.');
  if (format.origin.type === 'file')
    return reject('The format already names a schema file. Remove that file or "{0}".');
  return { value: { ...format, origin: readSchemaProperty(text, format.kind) } };
}

function readEncoding(text: string, argument: string): ValueOrProblem<DataFormat> {
  const name = argument.toLowerCase() || 'utf8';
  const encoding = encodings.find((candidate) => candidate === (aliases.get(name) ?? name));
  if (encoding !== undefined) {
    return { value: { name: 'string', encoding } };
  }
  const start = text.indexOf(argument, text.indexOf('('));
  const span = { start, end: start + argument.length };
  const template = 'Unknown encoding "{0}". Use one of: {1}.';
  return { problem: createProblem('encoding', 'error', span, template, argument, encodings.join(', ')) };
}

/** Encodes text in a format, or returns a problem if the format cannot represent it. */
export function encodeWithFormat(
  text: string,
  format: DataFormat,
  encoder?: SchemaEncoder,
): ValueOrProblem<Uint8Array> {
  switch (format.name) {
    case 'schema': {
      if (encoder === undefined) return encodingError(text, formatNameByKind[format.kind]);
      const encoded = encodeJson(text, encoder);
      return format.keepsText && 'value' in encoded ? { value: Buffer.from(text) } : encoded;
    }
    case 'json': {
      const { problem } = parseJson(text);
      return problem === undefined ? { value: Buffer.from(text) } : { problem: createJsonProblem(problem) };
    }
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
    case 'uuid':
      return /^\s*[\da-f]{8}(?:-?[\da-f]{4}){4}[\da-f]{8}\s*$/i.test(text)
        ? { value: Buffer.from(text.replace(/[\s-]/g, ''), 'hex') }
        : encodingError(text, format.name);
    case 'msgpack':
      return convertMessagePack(text.length, () => {
        const { node, problem } = parseJson(text);
        if (problem !== undefined) throw new Error(problem.message);
        return encodeMessagePack(node);
      });
    case 'none':
      return { value: Buffer.alloc(0) };
  }
}

export function createJsonProblem(problem: SchemaProblem): KafkaFileProblem {
  return createProblem(
    'value-encoding',
    'error',
    problem,
    'Cannot use the format json. {0}',
    problem.message,
  );
}

/** @param end the end of the text that a problem marks */
function convertMessagePack<Result>(end: number, convert: () => Result): ValueOrProblem<Result> {
  try {
    return { value: convert() };
  } catch (error) {
    const template = 'Cannot convert between JSON and MessagePack. {0}';
    return {
      problem: createProblem('value-encoding', 'error', { start: 0, end }, template, errorMessage(error)),
    };
  }
}

function encodeJson(text: string, encoder: SchemaEncoder): ValueOrProblem<Uint8Array> {
  const encoded = encoder.encode(text);
  if (encoded.problems === undefined) return { value: encoded.bytes };
  const first = encoded.problems[0] ?? { start: 0, end: text.length, message: '' };
  const template = 'The message does not match its schema. {0} Near: {1}';
  const excerpt = truncateText(text.slice(first.start).replace(/\s+/g, ' '));
  return { problem: createProblem('schema-value', 'error', first, template, first.message, excerpt) };
}

function encodeText(input: string, encoding: Encoding): ValueOrProblem<Uint8Array> {
  const text = encoding === 'hex' ? input.replace(/\s/g, '') : input;
  const isValid =
    encoding === 'hex'
      ? /^(?:[0-9a-fA-F]{2})*$/.test(text)
      : encoding === 'base64'
        ? /^[A-Za-z0-9+/_-]*={0,2}$/.test(text.replace(/\s/g, ''))
        : (encoding !== 'latin1' && encoding !== 'ascii') || !/[^\0-\xff]/.test(text);
  return isValid ? { value: Buffer.from(text, encoding) } : encodingError(input, encoding);
}

function encodeNumber(
  text: string,
  sizeBytes: number,
  write: (bytes: Buffer, value: number) => void,
): ValueOrProblem<Uint8Array> {
  const value = Number.parseFloat(text);
  if (Number.isNaN(value) && text.trim() !== 'NaN') {
    return encodingError(text, 'number');
  }
  const bytes = Buffer.alloc(sizeBytes);
  write(bytes, value);
  return { value: bytes };
}

/** Parses with bigint, because a long can exceed the precision of a JavaScript number. */
function encodeInteger(
  text: string,
  sizeBytes: number,
  write: (bytes: Buffer, value: bigint) => void,
): ValueOrProblem<Uint8Array> {
  const match = /^\s*([+-]?)(0[xX][0-9a-fA-F]+|\d+)/.exec(text);
  const digits = match?.[2];
  if (digits === undefined) {
    return encodingError(text, 'integer');
  }
  const value = match?.[1] === '-' ? -BigInt(digits) : BigInt(digits);
  if (BigInt.asIntN(sizeBytes * 8, value) !== value) {
    return encodingError(text, `${sizeBytes}-byte integer`);
  }
  const bytes = Buffer.alloc(sizeBytes);
  write(bytes, value);
  return { value: bytes };
}

function encodingError(text: string, formatName: string): ValueOrProblem<Uint8Array> {
  const span = { start: 0, end: text.length };
  return {
    problem: createProblem(
      'value-encoding',
      'error',
      span,
      '"{0}" cannot be encoded as {1}.',
      truncateText(text),
      formatName,
    ),
  };
}

/**
 * Decodes bytes to text, or returns a problem if they do not match the format. The format `none` returns ''.
 */
export function decodeWithFormat(bytes: Uint8Array, format: DataFormat): ValueOrProblem<string> {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  switch (format.name) {
    // The bytes reach this function only if they were not decoded with their schema. Show them as hex.
    case 'schema':
      return { value: buffer.toString('hex') };
    case 'string':
      return { value: buffer.toString(format.encoding) };
    case 'json':
      return { value: buffer.toString() };
    case 'double':
      return decodeFixedSize(buffer, 8, format.name, () => String(buffer.readDoubleBE()));
    case 'float':
      return decodeFixedSize(buffer, 4, format.name, () => formatFloat(buffer.readFloatBE()));
    case 'integer':
      return decodeFixedSize(buffer, 4, format.name, () => String(buffer.readInt32BE()));
    case 'long':
      return decodeFixedSize(buffer, 8, format.name, () => String(buffer.readBigInt64BE()));
    case 'short':
      return decodeFixedSize(buffer, 2, format.name, () => String(buffer.readInt16BE()));
    case 'uuid':
      return decodeFixedSize(buffer, 16, format.name, () =>
        buffer.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-'),
      );
    case 'msgpack':
      return convertMessagePack(0, () => decodeMessagePack(buffer));
    case 'none':
      return { value: '' };
  }
}

function decodeFixedSize(
  buffer: Buffer,
  sizeBytes: number,
  name: string,
  read: () => string,
): ValueOrProblem<string> {
  if (buffer.length === sizeBytes) {
    return { value: read() };
  }
  const template = 'A {0} value must be {1} bytes long, but this one has {2}.';
  const values = [name, String(sizeBytes), String(buffer.length)];
  return { problem: createProblem('value-encoding', 'error', { start: 0, end: 0 }, template, ...values) };
}
