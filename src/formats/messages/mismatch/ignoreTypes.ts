/** Compiles a variant of a condition in which `1001` equals `"1001"`, and `true` equals `"true"`. */
import type { ExpressionCondition } from '../conditions.ts';
import { detectValueType, type FilterWarning } from '../evaluationFailure.ts';
import { compileExpression } from '../expression.ts';
import { unquoteNumbers } from '../json.ts';
import { detectSpelledType, equalityOperators, findComparisons, interceptComparison } from './comparison.ts';
import { createMismatchWarnings } from './createMismatchWarnings.ts';

/** Creates warnings on demand, because that compiles an expression. */
export type LazyWarnings = () => readonly FilterWarning[];

/** @param onDifference called whenever a comparison has another result than in the original condition */
export function ignoreTypes(
  condition: ExpressionCondition,
  onDifference: (warnings: LazyWarnings) => void,
): ExpressionCondition {
  const compiled = compileExpression(condition.text, (root) => {
    for (const comparison of findComparisons(root)) {
      if (!equalityOperators.includes(comparison.node.op)) continue;
      const resultIfEqual = comparison.node.op !== '!=';
      interceptComparison(comparison, (pairs, compare) => {
        const result = compare();
        if (result === resultIfEqual) return result;
        const pair = pairs.find(
          ({ fieldValue, otherValue }) => spells(fieldValue, otherValue) || spells(otherValue, fieldValue),
        );
        if (pair === undefined) return result;
        onDifference(() => createMismatchWarnings(condition.text, [pair]));
        return resultIfEqual;
      });
    }
  });
  return 'test' in compiled ? { ...condition, test: compiled.test } : condition;
}

function spells(text: unknown, value: unknown): boolean {
  return detectSpelledType(text) === detectValueType(value) && String(unquoteNumbers(text)) === String(value);
}
