/**
 * Operations on schemas of any type. This is the entry point of the `schemas.cjs` bundle. Load it with
 * `import()` and pass it to pure code.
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

export { withoutAvroComments } from './avro/schemaJson.ts';
export { createAnyTypeFinder } from './protobuf/anyTypes.ts';
export { protobufDescriptor, protobufText } from './protobuf/protobufKind.ts';

/** The type of this module, for code that receives it as a dependency. */
export type SchemaKinds = typeof import('./kinds.ts');

const handlers: Readonly<Record<SchemaKind, SchemaKindHandler>> = {
  AVRO: avro,
  PROTOBUF: protobuf,
  JSON: jsonSchema,
};

/**
 * Parses a schema.
 * @param message The full name of a Protobuf message. Defaults to the first message of the file.
 * @throws {SchemaError} If the schema cannot be used.
 */
export function readSchema(source: SchemaSource, message?: string): Schema {
  return getHandler(source).read(source, message);
}

/**
 * Returns the problems in a schema's own text. This is stricter than `readSchema`, which accepts anything
 * that a registry may contain.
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
 * Returns an empty list if the reader is compatible with the writer, by the rules of Confluent's registry.
 * @throws {SchemaError} If either schema cannot be used.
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
 * Returns a normalized text that is equal for equivalent schemas. It excludes references and is only meant
 * for comparison.
 * @throws {SchemaError} If the text cannot be parsed.
 */
export function canonicalText(source: SchemaSource): string {
  return getHandler(source).canonicalText(source);
}

/** Formats a schema for reading, on several lines. Text that cannot be parsed is returned unchanged. */
export function readableText(source: SchemaSource): string {
  try {
    return getHandler(source).readableText(source);
  } catch (error) {
    if (error instanceof SchemaError) return source.text;
    throw error;
  }
}

/**
 * Returns the names of the references that a schema uses directly. Returns an empty list if it cannot be
 * parsed.
 */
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
