/**
 * SQL in the strings of a program: the tables and streams that Flink, ksqlDB and ClickHouse make of topics.
 */
import { sqlNames } from '../text/sql.ts';
import type { KnownNode } from './knownNode.ts';
import { named } from './nodes.ts';
import type { Text } from './program.ts';

export const statementPattern = /\bCREATE\s+(?:\w+\s+){0,3}(?:TABLE|STREAM|SOURCE|SINK)\b/i;
/** Literals, and what puts them together, in all grammars. */
const strings = /string|^(?:binary|additive|infix)_|^heredoc/;

export function hasStatement(text: string): boolean {
  return statementPattern.test(text);
}

/** The names that are written out in the statements of a file. */
export function namesInStatements(file: KnownNode): readonly Text[] {
  const found: (readonly Text[])[] = [];
  const waiting = [file];
  for (let node = waiting.pop(); node !== undefined; node = waiting.pop()) {
    if (!hasStatement(node.text)) continue;
    if (!strings.test(node.type)) for (const child of named(node)) waiting.push(child);
    // A string by itself is Python's documentation.
    else if (node.parent?.type !== 'expression_statement') found.push(namesIn(node));
  }
  return found.flat();
}

function namesIn({ text, startIndex }: KnownNode): readonly Text[] {
  const code = text.replace(/(?<=\s)(?:\/\/|#|--).*|\/\*[^*]*\*\//g, (comment) => ' '.repeat(comment.length));
  return sqlNames(code).flatMap(({ name, start, end }) => {
    const quoted = code.slice(code.lastIndexOf("'", start), code.indexOf("'", end) + 1);
    const isWhole = /^'[\w.,; -]+'$/.test(quoted);
    return isWhole ? [{ kind: 'text', value: name, start: startIndex + start, end: startIndex + end }] : [];
  });
}
