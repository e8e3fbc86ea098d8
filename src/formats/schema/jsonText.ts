/** JSON helpers that Avro and JSON Schema share: parsing, path lookup and sorting by name. */
import { lineNumberAt } from '../../base/text/lineIndex.ts';
import {
  arrayNode,
  getMember,
  type JsonNode,
  objectNode,
  type ParsedJson,
  parseJson,
  printJson,
} from './exactJson.ts';
import { SchemaError, type SchemaProblem, type SchemaSource } from './schema.ts';

/** @throws {SchemaError} If the text is not valid JSON. */
export function parseJsonOrThrow(text: string): JsonNode {
  return nodeOrThrow(parseJson(text), text);
}

/** @throws {SchemaError} If parsing the text failed. */
export function nodeOrThrow({ node, problem }: ParsedJson, text: string): JsonNode {
  if (problem !== undefined) throw new SchemaError(withLineNumber(problem, text), problem);
  return node;
}

/** Returns the problem's message. It starts with the line number, unless the text has no line break. */
export function withLineNumber({ start, message }: SchemaProblem, text: string): string {
  return text.includes('\n') ? `Line ${lineNumberAt(text, start)}: ${message}` : message;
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
