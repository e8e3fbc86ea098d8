/** Parses JSON, which may have comments, into a configuration tree. */
import { type Node, type ParseError, parseTree } from 'jsonc-parser';
import type { ConfigNode } from './configTree.ts';
import { decodeScalar } from './scalars.ts';

const maxDepth = 100;

export function parseJsonTree(text: string, onError?: (offset: number) => void): ConfigNode | undefined {
  // JSON has no `#` comments, but some files are preprocessed by a script that removes them.
  const source = text.replace(/^\uFEFF|^[ \t]*#.*/gm, (line) => ' '.repeat(line.length));
  const errors: ParseError[] = [];
  const root = parseTree(source, errors, { allowTrailingComma: true, allowEmptyContent: true });
  if (errors[0] !== undefined) onError?.(errors[0].offset);
  return root === undefined ? undefined : convertNode(root, source, 0);
}

function convertNode(node: Node, source: string, depth: number): ConfigNode | undefined {
  if (depth > maxDepth) return undefined;
  switch (node.type) {
    case 'object':
      return {
        kind: 'map',
        entries: (node.children ?? []).flatMap(({ children }) => {
          const [key, value] = children ?? [];
          const child = value === undefined ? undefined : convertNode(value, source, depth + 1);
          return key === undefined || child === undefined
            ? []
            : [{ key: String(key.value), keyStart: key.offset + 1, value: child }];
        }),
      };
    case 'array':
      return {
        kind: 'list',
        items: (node.children ?? []).flatMap((child) => convertNode(child, source, depth + 1) ?? []),
      };
    case 'string':
      // Without its closing quote, the end of the value is unknown.
      if (source[node.offset + node.length - 1] !== '"') return undefined;
      return decodeScalar(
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
