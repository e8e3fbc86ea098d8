/**
 * What each of the three kinds of schemas can do. `kinds.ts` describes the operations and chooses the kind.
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
