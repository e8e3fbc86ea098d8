/**
 * Splits an expression into conditions at each top-level `&&`. This allows reporting which condition a
 * message fails, and the values of the fields in that condition.
 */

import type { Zone } from '../../../base/time/timeZone.ts';
import type { RecordSide } from '../../schema/wire.ts';
import type { StoredRecord } from '../message.ts';
import { compileExpression, compileSelector, parseExpression, readsContent } from './expression.ts';
import { type CelNode, childNodes, rootVariable } from './expressionTree.ts';
import type { FilterError, RecordTest } from './filter.ts';

export interface ExpressionCondition {
  readonly text: string;
  readonly test: RecordTest;
  /** The message fields that the condition reads, as written, such as `value.status`. */
  readonly fields: readonly string[];
  /** The sides on whose content the result depends. */
  readonly sides: readonly RecordSide[];
}

/** Compiles each condition separately. The expression is true if and only if all conditions are true. */
export function compileConditions(
  expression: string,
  zone: Zone = 'process',
): { readonly conditions: readonly ExpressionCondition[] } | { readonly error: FilterError } {
  const compiled = compileExpression(expression);
  if ('error' in compiled) return compiled;
  const texts = parseExpression(expression).op === '&&' ? splitAtAnd(expression) : [expression];
  const conditions: ExpressionCondition[] = [];
  for (const text of texts) {
    const compiledCondition = compileExpression(text, zone);
    if ('error' in compiledCondition) return compiledCondition;
    const root = parseExpression(text);
    const fields = [...new Set(collectFields(root, text))];
    const sides = (['key', 'value'] as const).filter((side) => readsContent(root, side));
    conditions.push({ text: text.trim(), test: compiledCondition.test, fields, sides });
  }
  return { conditions };
}

/**
 * Returns the field's value as JSON. Returns undefined for a name that exists only inside the condition, such
 * as a loop variable.
 */
export function formatFieldValue(field: string, record: StoredRecord): string | undefined {
  const selector = compileSelector(field);
  if ('error' in selector) return undefined;
  const value = selector.read(record);
  if (typeof value === 'bigint') return String(value);
  return JSON.stringify(value, (_, inner) => (typeof inner === 'bigint' ? String(inner) : inner));
}

/**
 * Splits the source text at each top-level `&&`. The AST cannot be used for this, because its source ranges
 * exclude parentheses. An `&&` is top-level if the text before it is a complete expression.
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
