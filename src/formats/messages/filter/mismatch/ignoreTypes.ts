/** Compiles a variant of a condition in which `1001` equals `"1001"`, and `true` equals `"true"`. */

import type { Zone } from '../../../../base/time/timeZone.ts';
import { unquoteNumbers } from '../../json/json.ts';
import type { ExpressionCondition } from '../conditions.ts';
import { detectValueType, type FilterWarning } from '../evaluationFailure.ts';
import { compileExpression } from '../expression.ts';
import { detectSpelledType, equalityOperators, findComparisons, interceptComparison } from './comparison.ts';
import { createMismatchWarnings } from './createMismatchWarnings.ts';

/** Creates warnings on demand, because that compiles an expression. */
export type LazyWarnings = () => readonly FilterWarning[];

/** @param onDifference called whenever a comparison has another result than in the original condition */
export function ignoreTypes(
  condition: ExpressionCondition,
  zone: Zone,
  onDifference: (warnings: LazyWarnings) => void,
): ExpressionCondition {
  const compiled = compileExpression(condition.text, zone, (root) => {
    for (const comparison of findComparisons(root)) {
      if (!equalityOperators.includes(comparison.node.op)) continue;
      const resultIfEqual = comparison.node.op !== '!=';
      interceptComparison(comparison, (pairs, compare) => {
        const result = compare();
        if (result === resultIfEqual) return result;
        const pair = pairs.find(({ fieldValue, otherValue }) => equalsIgnoringTypes(fieldValue, otherValue));
        if (pair === undefined) return result;
        // A warning names the types of both operands, which are the same for two lists or objects.
        const mismatches = typeof pair.fieldValue === 'object' ? [] : [pair];
        onDifference(() => createMismatchWarnings(condition.text, mismatches));
        return resultIfEqual;
      });
    }
  });
  return 'test' in compiled ? { ...condition, test: compiled.test } : condition;
}

function equalsIgnoringTypes(left: unknown, right: unknown): boolean {
  const type = detectValueType(left);
  if (type !== detectValueType(right)) return spells(left, right) || spells(right, left);
  // An integer can be a number or a bigint.
  if (type === 'number') return String(left) === String(right);
  const leftMembers = toMembers(left);
  const rightMembers = toMembers(right);
  if (leftMembers === undefined || rightMembers === undefined) return left === right;
  if (leftMembers.size !== rightMembers.size) return false;
  return [...leftMembers].every(
    ([name, member]) => rightMembers.has(name) && equalsIgnoringTypes(member, rightMembers.get(name)),
  );
}

/** Returns undefined unless the value is a JSON list or object. A duration, for example, is neither. */
function toMembers(value: unknown): ReadonlyMap<unknown, unknown> | undefined {
  if (value instanceof Map) return value;
  if (Array.isArray(value)) return new Map(value.entries());
  return value?.constructor === Object ? new Map(Object.entries(value)) : undefined;
}

function spells(text: unknown, value: unknown): boolean {
  return detectSpelledType(text) === detectValueType(value) && String(unquoteNumbers(text)) === String(value);
}
