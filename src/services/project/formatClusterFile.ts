/** Formats the text of `.eddy/cluster.json`. */
import type { ClusterFile } from './clusterFile.ts';

const maxLineLength = 100;

/** @param comments written above the content. A comment can have several lines. */
export function formatClusterFile(content: ClusterFile, comments: readonly string[] = []): string {
  const header = comments.flatMap((comment) => comment.split(/\r\n|[\r\n\u2028\u2029]/));
  return [...header.map((line) => `// ${line}`.trimEnd()), formatValue(content, '', 0), ''].join('\n');
}

/**
 * Writes a value on one line if it fits in `width` columns. The entries of `topics` and `acls` always have
 * their own lines, which keeps diffs small.
 */
function formatValue(value: unknown, indent: string, width: number): string {
  const line = formatInline(value);
  const entries = listEntries(value);
  if (entries.length === 0 || line.length <= width) return line;
  const inner = `${indent}  `;
  const lines = entries.map(([label, item]) => {
    const isCollection = indent === '' && (label === '"topics": ' || label === '"acls": ');
    const itemWidth = isCollection ? 0 : maxLineLength - inner.length - label.length - 1;
    return inner + label + formatValue(item, inner, itemWidth);
  });
  return `${line[0]}\n${lines.join(',\n')}\n${indent}${line.at(-1)}`;
}

function formatInline(value: unknown): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const items = listEntries(value).map(([label, item]) => label + formatInline(item));
  if (Array.isArray(value)) return `[${items.join(', ')}]`;
  return items.length === 0 ? '{}' : `{ ${items.join(', ')} }`;
}

/** Returns the items of a list or an object, each with the text that precedes it. */
function listEntries(value: unknown): readonly (readonly [label: string, item: unknown])[] {
  if (Array.isArray(value)) return value.map((item) => ['', item]);
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value)
    .filter(([, item]) => item !== undefined)
    .map(([key, item]) => [`${JSON.stringify(key)}: `, item]);
}
