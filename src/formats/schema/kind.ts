/**
 * The operations that each of the three schema types implements. `kinds.ts` documents them and selects the
 * implementation.
 */
import type { Incompatibility, Schema, SchemaProblem, SchemaSource } from './schema.ts';

export interface SchemaKindHandler {
  read(source: SchemaSource, message?: string): Schema;
  problems(source: SchemaSource): readonly SchemaProblem[];
  incompatibilities(reader: SchemaSource, writer: SchemaSource): readonly Incompatibility[];
  canonicalText(source: SchemaSource): string;
  readableText(source: SchemaSource): string;
  referencedNames(text: string): readonly string[];
}
