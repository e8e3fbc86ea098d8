/**
 * Formats whose text is JSON of a schema: `avro`, `protobuf(order.proto, shop.Order)` …, and what
 * `value-schema:` adds to them. Only the syntax: files and registries are read elsewhere.
 */
import { formatOfKind, readOrigin, type WantedSchema } from '../schema/origin.ts';
import type { SchemaKind } from '../schema/schema.ts';
import { createProblem, type ValueOrProblem } from './syntax.ts';

export interface SchemaFormat extends WantedSchema {
  readonly name: 'schema';
  readonly kind: SchemaKind;
}

/**
 * In the parentheses stands a file; for Protobuf a file, a message, or both. A path may hold parentheses and
 * commas itself.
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
  const hasMessage = kind === 'PROTOBUF' && !/\.proto$/i.test(argument);
  const comma = hasMessage ? argument.lastIndexOf(',') : argument.length;
  const path = argument.slice(0, Math.max(comma, 0)).trim();
  const message = argument.slice(comma + 1).trim() || undefined;
  const origin = path === '' ? readOrigin('') : ({ type: 'file', path } as const);
  return { value: { name: 'schema', kind, origin, message } };
}

/**
 * What `value-format:` and `value-schema:` say for a schema; `schema` is empty where that line is not needed.
 */
export function writeSchemaFormat({ kind, origin, message }: Omit<SchemaFormat, 'name'>): {
  readonly format: string;
  readonly schema: string;
} {
  const argument = [origin.type === 'file' && origin.path, kind === 'PROTOBUF' && message].filter(Boolean);
  const format = formatOfKind[kind] + (argument.length === 0 ? '' : `(${argument.join(', ')})`);
  if (origin.type !== 'subject') return { format, schema: origin.type === 'file' ? '' : origin.path };
  return { format, schema: origin.subject === undefined ? '' : `${origin.subject} ${origin.version}` };
}
