/**
 * Finds topic names in the SQL strings of a program, where Flink, ksqlDB and ClickHouse create tables and
 * streams from topics.
 */
import { findSqlTopics } from '../../text/sql.ts';
import type { StringLiteral } from '../program.ts';
import { namedChildren } from './nodes.ts';
import type { SyntaxNode } from './syntaxNode.ts';

export const sqlStatementPattern = /\bCREATE\s+(?:\w+\s+){0,3}(?:TABLE|STREAM|SOURCE|SINK)\b/i;
/** The node types of string literals and concatenations in all grammars. */
const stringNodeType = /string|^(?:binary|additive|infix)_|^heredoc/;

export function hasSqlStatement(text: string): boolean {
  return sqlStatementPattern.test(text);
}

/** Returns the names that appear literally in the SQL statements of a file. */
export function findSqlTopicNames(file: SyntaxNode): readonly StringLiteral[] {
  const names: (readonly StringLiteral[])[] = [];
  const pending = [file];
  for (let node = pending.pop(); node !== undefined; node = pending.pop()) {
    if (!hasSqlStatement(node.text)) continue;
    if (!stringNodeType.test(node.type)) for (const child of namedChildren(node)) pending.push(child);
    // A string that is a statement on its own is a Python docstring.
    else if (node.parent?.type !== 'expression_statement') names.push(findNamesInString(node));
  }
  return names.flat();
}

function findNamesInString({ text, startIndex }: SyntaxNode): readonly StringLiteral[] {
  const code = text.replace(/(?<=\s)(?:\/\/|#|--).*|\/\*[^*]*\*\//g, (comment) => ' '.repeat(comment.length));
  return findSqlTopics(code).flatMap(({ name, start, end }) => {
    const quoted = code.slice(code.lastIndexOf("'", start), code.indexOf("'", end) + 1);
    const isPlainLiteral = /^'[\w.,; -]+'$/.test(quoted);
    return isPlainLiteral
      ? [{ kind: 'text', value: name, start: startIndex + start, end: startIndex + end }]
      : [];
  });
}
