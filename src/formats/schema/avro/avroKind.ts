/** Implements `SchemaKindHandler` for Avro. */
import { getMember, type JsonNode, printJson } from '../exactJson.ts';
import { nodeAt, stringValue, withSortedNames } from '../jsonText.ts';
import type { SchemaKindHandler } from '../kind.ts';
import type { Incompatibility, SchemaSource } from '../schema.ts';
import { readAvro } from './avro.ts';
import { type AvroIncompatibility, findAvroIncompatibilities } from './compatibility.ts';
import { NameQualifier } from './nameQualifier.ts';
import { findNewSchemaProblems } from './newSchemaRules.ts';
import { parseAvroSchema } from './parseSchema.ts';
import { parseAvroJsonOrThrow } from './schemaJson.ts';
import type { AvroType } from './types.ts';

export const avro: SchemaKindHandler = {
  read: ({ text, references }) => readAvro(text, references),
  problems: ({ text, references }) => findNewSchemaProblems(text, references),
  incompatibilities: (reader, writer) => {
    const tree = parseAvroJsonOrThrow(reader.text);
    return findAvroIncompatibilities(parseSource(reader), parseSource(writer)).map((incompatibility) =>
      locateIncompatibility(incompatibility, tree),
    );
  },
  canonicalText: ({ text }) => printJson(withSortedNames(new NameQualifier(parseAvroJsonOrThrow(text)).node)),
  readableText: ({ text }) => `${printJson(parseAvroJsonOrThrow(text), 'lines')}\n`,
  referencedNames: (text) => new NameQualifier(parseAvroJsonOrThrow(text)).externalNames,
};

function parseSource({ text, references }: SchemaSource): AvroType {
  return parseAvroSchema(text, references);
}

/**
 * Sets the range of an incompatibility to the name of the innermost affected field. If the incompatibility
 * concerns the field's type, the field name is also added to the start of the message.
 */
function locateIncompatibility(incompatibility: AvroIncompatibility, reader: JsonNode): Incompatibility {
  const path = incompatibility.location.split('/').slice(1);
  const field = path.lastIndexOf('fields');
  const node = nodeAt(reader, field < 0 ? path : path.slice(0, field + 2));
  const name = getMember(node, 'name');
  const { start, end } = name ?? node;
  const isAboutFieldType = name !== undefined && field >= 0 && path.length > field + 2;
  const message = isAboutFieldType
    ? `Field "${stringValue(name)}": ${incompatibility.message}`
    : incompatibility.message;
  return { ...incompatibility, message, range: { start, end } };
}
