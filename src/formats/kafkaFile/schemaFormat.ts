/**
 * Parses and formats schema-based formats, such as `avro` and `protobuf(order.proto, shop.Order)`, and the
 * related `value-schema:` property. This module does not load files or query registries.
 */
import { formatNameByKind, parseSchemaOrigin, type RequestedSchema } from '../schema/origin.ts';
import type { SchemaKind } from '../schema/schema.ts';
import { createProblem, type ValueOrProblem } from './syntax.ts';

export interface SchemaFormat extends RequestedSchema {
  readonly name: 'schema';
  readonly kind: SchemaKind;
  /** True for the format `json`. Its schema only validates the text, which is sent as it is written. */
  readonly keepsText?: boolean;
}

/**
 * Parses a schema format. The argument in parentheses is a file path. For Protobuf, it can also be a message
 * name, or a path and a message name. A path may contain parentheses and commas.
 */
export function readSchemaFormat(text: string, kind: SchemaKind): ValueOrProblem<SchemaFormat> {
  const open = text.indexOf('(');
  if (open !== -1 && !text.endsWith(')')) {
    const end = text.length;
    return {
      problem: createProblem('format', 'error', { start: 0, end }, 'Missing ")" at the end of "{0}".', text),
    };
  }
  const argument = open === -1 ? '' : text.slice(open + 1, -1).trim();
  const hasMessageName = kind === 'PROTOBUF' && !/\.proto$/i.test(argument);
  const comma = hasMessageName ? argument.lastIndexOf(',') : argument.length;
  const path = argument.slice(0, Math.max(comma, 0)).trim();
  const message = argument.slice(comma + 1).trim() || undefined;
  const origin = path === '' ? parseSchemaOrigin('') : ({ type: 'file', path } as const);
  return { value: { name: 'schema', kind, origin, message } };
}

/**
 * Parses the value of `key-schema:` or `value-schema:`. As in "Tools for Apache Kafka", `file(order.avsc)`
 * and the JSON of a schema mean that the bytes contain no schema ID.
 */
export function readSchemaProperty(text: string, kind: SchemaKind): SchemaFormat['origin'] {
  if (/^[{["]/.test(text)) return { type: 'inline', source: { kind, text, references: [] } };
  const path = /^file\((.*)\)$/.exec(text)?.[1];
  if (path === undefined) return parseSchemaOrigin(text);
  return { type: 'file', path: path.trim().replace(/^(["'])(.*)\1$/, '$2'), isExtensionForm: true };
}

/**
 * Returns the values of `value-format:` and `value-schema:` for a schema. `schema` is empty if that property
 * is not needed.
 */
export function writeSchemaFormat({ kind, origin, message, keepsText }: Omit<SchemaFormat, 'name'>): {
  readonly format: string;
  readonly schema: string;
} {
  const hasPathArgument = origin.type === 'file' && !origin.isExtensionForm;
  const args = [hasPathArgument && origin.path, kind === 'PROTOBUF' && message].filter(Boolean);
  const name = keepsText ? 'json' : formatNameByKind[kind];
  const format = name + (args.length === 0 ? '' : `(${args.join(', ')})`);
  if (origin.type === 'inline') return { format, schema: origin.source.text };
  if (origin.type === 'registeredFile') return { format, schema: origin.path };
  if (origin.type === 'file') return { format, schema: hasPathArgument ? '' : `file(${origin.path})` };
  return { format, schema: origin.subject === undefined ? '' : `${origin.subject} ${origin.version}` };
}
