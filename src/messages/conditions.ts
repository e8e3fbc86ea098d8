/**
 * An expression taken apart at its `&&`, to say which part is false of a message, and what the message has
 * there. Pure.
 */
import { compileExpression, compilePart, parseExpression } from './expression.ts';
import { type Node, nodesIn, rootOf } from './expressionTree.ts';
import type { FilterError, RecordTest } from './filter.ts';
import type { StoredRecord } from './message.ts';

export interface Condition {
  readonly text: string;
  readonly test: RecordTest;
  /** What it reads of a message, as it is written: `value.status`. */
  readonly fields: readonly string[];
}

/** All of them are true where the expression is. */
export function compileConditions(
  expression: string,
): { readonly conditions: readonly Condition[] } | { readonly error: FilterError } {
  const whole = compileExpression(expression);
  if ('error' in whole) return whole;
  const texts = parseExpression(expression).op === '&&' ? splitAtAnd(expression) : [expression];
  const conditions: Condition[] = [];
  for (const text of texts) {
    const part = compileExpression(text);
    if ('error' in part) return part;
    const fields = [...new Set(fieldsIn(parseExpression(text), text))];
    conditions.push({ text: text.trim(), test: part.test, fields });
  }
  return { conditions };
}

/** As JSON; undefined for what only has a meaning inside the condition, such as the variable of a loop. */
export function fieldText(field: string, record: StoredRecord): string | undefined {
  const part = compilePart(field);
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
    const isComment = !('error' in compilePart(`${before})`));
    if (isComment || 'error' in compilePart(before)) continue;
    return [before, ...splitAtAnd(expression.slice(index + 2))];
  }
  return [expression];
}

function fieldsIn(node: Node, text: string): readonly string[] {
  if (rootOf(node) !== undefined) return [text.slice(node.start, node.end)];
  return nodesIn(node.args).flatMap((inner) => fieldsIn(inner, text));
}
