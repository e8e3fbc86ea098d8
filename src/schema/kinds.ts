/**
 * Schemas of any kind. This is the entry of the bundle `schemas.cjs`: load it with `import()`, and hand it to
 * pure code.
 */
import { avro } from './avro/avroKind.ts';
import { jsonSchema } from './jsonSchema/jsonSchemaKind.ts';
import type { SchemaKindHandler } from './kind.ts';
import { protobuf } from './protobuf/protobufKind.ts';
import {
  type Incompatibility,
  type Schema,
  SchemaError,
  type SchemaKind,
  type SchemaProblem,
  type SchemaSource,
  schemaKindNames,
  schemaLimits,
} from './schema.ts';

export { protobufDescriptor, protobufText } from './protobuf/protobufKind.ts';

/** This module, for code that has it handed in. */
export type SchemaKinds = typeof import('./kinds.ts');

const handlers: Readonly<Record<SchemaKind, SchemaKindHandler>> = {
  AVRO: avro,
  PROTOBUF: protobuf,
  JSON: jsonSchema,
};

/**
 * @param message full name of a Protobuf message; without it, the first of the file
 * @throws {SchemaError} when the schema cannot be used
 */
export function readSchema(source: SchemaSource, message?: string): Schema {
  return getHandler(source).read(source, message);
}

/**
 * What is wrong in the schema's own text. Stricter than `readSchema`, which reads whatever a registry may
 * hold.
 */
export function findSchemaProblems(source: SchemaSource): readonly SchemaProblem[] {
  try {
    return getHandler(source).problems(source);
  } catch (error) {
    if (!(error instanceof SchemaError)) throw error;
    return [{ start: error.range?.start ?? 0, end: error.range?.end ?? 0, message: error.message }];
  }
}

/**
 * @returns none when the reader can read all that the writer may have written
 * @throws {SchemaError} when one of them cannot be used
 */
export function findIncompatibilities(
  reader: SchemaSource,
  writer: SchemaSource,
): readonly Incompatibility[] {
  if (getHandler(reader) === getHandler(writer)) return getHandler(reader).incompatibilities(reader, writer);
  const message = `${schemaKindNames[writer.kind]} cannot be read as ${schemaKindNames[reader.kind]}.`;
  return [{ type: 'SCHEMA_TYPE_CHANGED', location: '/', message }];
}

/**
 * Equal for two texts of the same schema, however they are written. For comparing only; references are not
 * part of it.
 * @throws {SchemaError} when the text cannot be read
 */
export function canonicalText(source: SchemaSource): string {
  return getHandler(source).canonicalText(source);
}

/** As a person would write it, over several lines. A text that cannot be read stays as it is. */
export function readableText(source: SchemaSource): string {
  try {
    return getHandler(source).readableText(source);
  } catch (error) {
    if (error instanceof SchemaError) return source.text;
    throw error;
  }
}

/** The names of the references that a text needs itself. None for a text that cannot be read. */
export function referencedNames(kind: SchemaKind, text: string): readonly string[] {
  try {
    return [...new Set(getHandler({ kind, text, references: [] }).referencedNames(text))];
  } catch (error) {
    if (error instanceof SchemaError) return [];
    throw error;
  }
}

function getHandler({ kind, text, references }: SchemaSource): SchemaKindHandler {
  if (
    references.reduce((sum, reference) => sum + reference.text.length, text.length) > schemaLimits.characters
  ) {
    throw new SchemaError(
      `The schema and its references have more than ${schemaLimits.characters} characters.`,
    );
  }
  return handlers[kind];
}
