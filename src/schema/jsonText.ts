/** JSON helpers that Avro and JSON Schema share: parsing, path lookup and sorting by name. */
import { arrayNode, getMember, type JsonNode, objectNode, parseJson, printJson } from './exactJson.ts';
import { SchemaError, type SchemaSource } from './schema.ts';

/** @throws {SchemaError} If the text is not valid JSON. */
export function parseJsonOrThrow(text: string): JsonNode {
  const { node, problem } = parseJson(text);
  if (problem !== undefined) throw new SchemaError(problem.message, problem);
  return node;
}

export function readableJson({ text }: SchemaSource): string {
  return `${printJson(parseJsonOrThrow(text), 'lines')}\n`;
}

export function stringValue(node: JsonNode | undefined): string | undefined {
  return node?.type === 'string' ? node.value : undefined;
}

function getChild(node: JsonNode, segment: string): JsonNode | undefined {
  return node.type === 'array' ? node.items[Number(segment)] : getMember(node, segment);
}

/** Returns the node at a path, or the deepest node on the path that exists. */
export function nodeAt(root: JsonNode, path: readonly string[]): JsonNode {
  let node = root;
  for (const segment of path) {
    const next = getChild(node, segment);
    if (next === undefined) break;
    node = next;
  }
  return node;
}

export function withSortedNames(node: JsonNode): JsonNode {
  if (node.type === 'array') return arrayNode(node.items.map(withSortedNames));
  if (node.type !== 'object') return node;
  return objectNode(
    node.members
      .map(({ name, value }) => ({ name, value: withSortedNames(value) }))
      .sort((a, b) => (a.name.value < b.name.value ? -1 : 1)),
  );
}
