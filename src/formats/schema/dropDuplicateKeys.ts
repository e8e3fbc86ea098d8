/** Removes the members of JSON objects that a later member with the same key replaces. */
import type { JsonNode } from './exactJson.ts';

/**
 * Keeps only the last member of each key, at every depth. Positions do not change.
 * @param keys If set, the duplicates of all other keys stay.
 */
export function dropDuplicateKeys(node: JsonNode, keys?: readonly string[]): JsonNode {
  if (node.type === 'array')
    return { ...node, items: node.items.map((item) => dropDuplicateKeys(item, keys)) };
  if (node.type !== 'object') return node;
  const lastValues = new Map(node.members.map(({ name, value }) => [name.value, value]));
  const members = node.members
    .filter(({ name, value }) => lastValues.get(name.value) === value || keys?.includes(name.value) === false)
    .map(({ name, value }) => ({ name, value: dropDuplicateKeys(value, keys) }));
  return { ...node, members };
}
