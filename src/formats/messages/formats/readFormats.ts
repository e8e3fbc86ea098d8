/** The formats for reading keys, values and headers: those of `.kafka` files, plus some read-only ones. */
import { type DataFormat, readFormat } from '../../kafkaFile/formats.ts';
import { createProblem, type ValueOrProblem } from '../../kafkaFile/syntax.ts';
import { formatValues } from '../../kafkaFile/vocabulary.ts';
import { type WindowKind, windowKinds } from './windowedKey.ts';

const jsonFormats = ['json', 'connect-json'] as const;
const simpleFormats = [
  'auto',
  'bytes',
  'connect-json',
  'protobuf-raw',
  'gzip',
  'consumer-offsets',
  'transaction-state',
] as const;

export type ReadFormat =
  | DataFormat
  | { readonly name: (typeof simpleFormats)[number] }
  /** Without `inner`, the application's key is decoded with its schema, or as text. */
  | { readonly name: WindowKind; readonly inner: ReadFormat | undefined };

export const readFormatNames: readonly string[] = [
  ...formatValues.flatMap(({ text, onlyIn }) => (onlyIn === undefined ? text : [])),
  ...simpleFormats,
  ...windowKinds,
];

/** Returns true for the formats whose bytes are JSON text. */
export function isJsonFormat(name: string | undefined): boolean {
  return jsonFormats.some((format) => format === name);
}

/** Parses a format such as `long`, `string(hex)` or `windowed(uuid)`. */
export function parseReadFormat(text: string): ValueOrProblem<ReadFormat> {
  const [, name = '', argument = ''] = /^\s*([\w-]*)\s*(?:\((.*)\))?\s*$/.exec(text) ?? [];
  const simpleName = simpleFormats.find((candidate) => candidate === name);
  if (simpleName !== undefined && argument === '') return { value: { name: simpleName } };
  const kind = windowKinds.find((candidate) => candidate === name);
  if (kind !== undefined) {
    if (argument === '') return { value: { name: kind, inner: undefined } };
    const inner =
      argument.trim() === 'protobuf-raw' ? parseReadFormat(argument) : readFormat(argument, false);
    return 'problem' in inner ? inner : { value: { name: kind, inner: inner.value } };
  }
  if (simpleName === undefined && readFormatNames.includes(name)) return readFormat(text, false);
  const span = { start: 0, end: text.length };
  const template = 'Unknown format "{0}". Use one of: {1}.';
  return { problem: createProblem('format', 'error', span, template, text, readFormatNames.join(', ')) };
}
