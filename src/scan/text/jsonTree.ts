/** JSON, with comments and all, as a configuration tree. */
import { type Node, parseTree } from 'jsonc-parser';
import type { ConfigNode } from './configTree.ts';
import { writtenText } from './writtenText.ts';

const deepest = 100;

export function jsonTree(text: string): ConfigNode | undefined {
  // No JSON has such comments, but files that a script strips of them do.
  const source = text.replace(/^[ \t]*#.*/gm, (line) => ' '.repeat(line.length));
  const root = parseTree(source, [], { allowTrailingComma: true });
  return root === undefined ? undefined : read(root, source, 0);
}

function read(node: Node, source: string, depth: number): ConfigNode | undefined {
  if (depth > deepest) return undefined;
  switch (node.type) {
    case 'object':
      return {
        kind: 'map',
        entries: (node.children ?? []).flatMap(({ children }) => {
          const [key, value] = children ?? [];
          const inside = value === undefined ? undefined : read(value, source, depth + 1);
          return key === undefined || inside === undefined
            ? []
            : [{ key: String(key.value), keyStart: key.offset + 1, value: inside }];
        }),
      };
    case 'array':
      return {
        kind: 'list',
        items: (node.children ?? []).flatMap((child) => read(child, source, depth + 1) ?? []),
      };
    case 'string':
      return writtenText(
        source.slice(node.offset + 1, node.offset + node.length - 1),
        node.offset + 1,
        'double',
      );
    case 'number':
    case 'boolean':
      return { kind: 'text', value: String(node.value), start: node.offset };
    default:
      return undefined;
  }
}
