/**
 * An expression taken apart at its `&&`, to say which part is false of a message, and what the message has
 * there. Pure.
 */
import { compileExpression, compileSelector, parseExpression } from './expression.ts';
import { type CelNode, childNodes, rootVariable } from './expressionTree.ts';
import type { FilterError, RecordTest } from './filter.ts';
import type { StoredRecord } from './message.ts';

export interface ExpressionCondition {
  readonly text: string;
  readonly test: RecordTest;
  /** What it reads of a message, as it is written: `value.status`. */
  readonly fields: readonly string[];
}

/** All of them are true where the expression is. */
export function compileConditions(
  expression: string,
): { readonly conditions: readonly ExpressionCondition[] } | { readonly error: FilterError } {
  const compiled = compileExpression(expression);
  if ('error' in compiled) return compiled;
  const texts = parseExpression(expression).op === '&&' ? splitAtAnd(expression) : [expression];
  const conditions: ExpressionCondition[] = [];
  for (const text of texts) {
    const part = compileExpression(text);
    if ('error' in part) return part;
    const fields = [...new Set(collectFields(parseExpression(text), text))];
    conditions.push({ text: text.trim(), test: part.test, fields });
  }
  return { conditions };
}

/** As JSON; undefined for what only has a meaning inside the condition, such as the variable of a loop. */
export function formatFieldValue(field: string, record: StoredRecord): string | undefined {
  const part = compileSelector(field);
  if ('error' in part) return undefined;
  const value = part.read(record);
  if (typeof value === 'bigint') return String(value);
  return JSON.stringify(value, (_, inner) => (typeof inner === 'bigint' ? String(inner) : inner));
}

/**
 * The tree's places leave out parentheses. An `&&` is at the top when the text before it is an expression by
 * itself.
 */
function splitAtAnd(expression: string): readonly string[] {
  for (const { index } of expression.matchAll(/&&/g)) {
    const before = expression.slice(0, index);
    const isComment = !('error' in compileSelector(`${before})`));
    if (isComment || 'error' in compileSelector(before)) continue;
    return [before, ...splitAtAnd(expression.slice(index + 2))];
  }
  return [expression];
}

function collectFields(node: CelNode, text: string): readonly string[] {
  if (rootVariable(node) !== undefined) return [text.slice(node.start, node.end)];
  return childNodes(node.args).flatMap((inner) => collectFields(inner, text));
}
