/** Decodes bytes in a format that needs neither a schema nor the rest of the message. */
import { type DataFormat, decodeWithFormat } from '../../kafkaFile/formats.ts';
import { createProblem, type ValueOrProblem } from '../../kafkaFile/syntax.ts';
import { parseJson, printJson } from '../../schema/exactJson.ts';
import { readFrame, readMessageIndexes } from '../../schema/wire.ts';
import { decodeRawProtobuf } from './rawProtobuf.ts';
import type { ReadFormat } from './readFormats.ts';

export type PlainFormat =
  Exclude<DataFormat, { name: 'schema' | 'json' | 'none' }> | { readonly name: 'protobuf-raw' };

const plainFormatNames: ReadonlySet<string> = new Set<PlainFormat['name']>([
  'string',
  'long',
  'integer',
  'short',
  'double',
  'float',
  'uuid',
  'msgpack',
  'protobuf-raw',
]);

export function isPlainFormat(format: ReadFormat): format is PlainFormat {
  return plainFormatNames.has(format.name);
}

/** Returns single-line JSON, or a problem if the bytes do not have the format. */
export function decodeToJson(bytes: Uint8Array, format: PlainFormat): ValueOrProblem<string> {
  if (format.name === 'protobuf-raw') return decodeProtobuf(bytes);
  const result = decodeWithFormat(bytes, format);
  if ('problem' in result || format.name === 'msgpack') return result;
  const text = result.value;
  if (format.name !== 'string') {
    // JSON has no numbers for NaN and Infinity.
    return format.name !== 'uuid' && Number.isFinite(Number(text)) ? result : { value: `"${text}"` };
  }
  const node = /^\s*[[{]/.test(text) ? parseJson(text).node : undefined;
  return { value: node === undefined ? JSON.stringify(text) : printJson(node) };
}

/** Skips the schema ID and the message indexes, if the bytes start with them. */
function decodeProtobuf(bytes: Uint8Array): ValueOrProblem<string> {
  const frame = readFrame('value', bytes, []);
  const body = frame?.schema.type === 'id' ? readMessageIndexes(frame)?.body : undefined;
  const json = decodeRawProtobuf(body ?? bytes);
  if (json !== undefined) return { value: json };
  return { problem: createFormatProblem('protobuf-raw') };
}

export function createFormatProblem(format: string): ReturnType<typeof createProblem> {
  return createProblem(
    'value-encoding',
    'error',
    { start: 0, end: 0 },
    'The bytes do not have the format {0}.',
    format,
  );
}
