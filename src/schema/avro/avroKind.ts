/** Avro as one of the kinds of schemas. */
import { type JsonNode, memberOf, printJson } from '../exactJson.ts';
import { nodeAt, readableJson, textOf, treeOf, withSortedNames } from '../jsonText.ts';
import type { Kind } from '../kind.ts';
import type { Incompatibility, SchemaSource } from '../schema.ts';
import { readAvro } from './avro.ts';
import { type AvroIncompatibility, findAvroIncompatibilities } from './compatibility.ts';
import { FullNames } from './fullNames.ts';
import { parseAvroSchema } from './parseSchema.ts';
import type { AvroType } from './types.ts';

export const avro: Kind = {
  read: ({ text, references }) => readAvro(text, references),
  problems: (source) => {
    typeOf(source);
    return [];
  },
  incompatibilities: (reader, writer) => {
    const tree = treeOf(reader.text);
    return findAvroIncompatibilities(typeOf(reader), typeOf(writer)).map((found) => placed(found, tree));
  },
  canonicalText: ({ text }) => printJson(withSortedNames(new FullNames(treeOf(text)).node)),
  readableText: readableJson,
  referencedNames: (text) => new FullNames(treeOf(text)).foreign,
};

function typeOf({ text, references }: SchemaSource): AvroType {
  return parseAvroSchema(text, references);
}

/** At the name of the innermost field. A message about a type gets that name, too. */
function placed(found: AvroIncompatibility, reader: JsonNode): Incompatibility {
  const path = found.location.split('/').slice(1);
  const field = path.lastIndexOf('fields');
  const node = nodeAt(reader, field < 0 ? path : path.slice(0, field + 2));
  const name = memberOf(node, 'name');
  const { start, end } = name ?? node;
  const isOfType = name !== undefined && field >= 0 && path.length > field + 2;
  const message = isOfType ? `Field "${textOf(name)}": ${found.message}` : found.message;
  return { ...found, message, place: { start, end } };
}
