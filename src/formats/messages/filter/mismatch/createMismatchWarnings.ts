/** Creates the warnings about comparisons of different types or notations, and corrects the expression. */

import { unquoteNumbers } from '../../json/json.ts';
import {
  detectValueType,
  type FilterWarning,
  type TypedOperand,
  type ValueType,
} from '../evaluationFailure.ts';
import { compileExpression } from '../expression.ts';
import { type CelNode, childNodes } from '../expressionTree.ts';
import { suggestTimestampCall } from '../timestampFunction.ts';
import {
  type ComparedValues,
  type Comparison,
  detectSpelledType,
  equalityOperators,
  listNodes,
} from './comparison.ts';

interface Edit {
  readonly node: CelNode;
  readonly replace: (source: string) => string;
}

/** Each suggestion is the whole expression, with the corrections of all mismatches. */
export function createMismatchWarnings(
  expression: string,
  mismatches: readonly ComparedValues[],
): readonly FilterWarning[] {
  if (mismatches.length === 0) return [];
  const findEdits = (mismatch: ComparedValues): readonly Edit[] => {
    const edits = findScalarEdits(mismatch);
    return edits.length > 0 ? edits : findTimeEdits(expression, mismatch);
  };
  const corrected = applyEdits(expression, mismatches.flatMap(findEdits));
  const isValid = 'test' in compileExpression(corrected);
  return mismatches.flatMap((mismatch) => {
    const { comparison, fieldValue, otherValue } = mismatch;
    const suggestion = isValid && findEdits(mismatch).length > 0 ? corrected : undefined;
    // An operator such as `<` fails, and that failure already reports the type.
    if (suggestion === undefined && !equalityOperators.includes(comparison.node.op)) return [];
    const toOperand = (node: CelNode, value: unknown): TypedOperand => {
      const source = expression.slice(node.start, node.end);
      return { part: isContainer(node, comparison) ? `${source}[*]` : source, type: detectValueType(value) };
    };
    const [firstItem = comparison.other] = listOthers(comparison).filter(({ args }) => args !== null);
    const other = toOperand(firstItem, otherValue);
    return [{ kind: 'typeMismatch', ...toOperand(comparison.field, fieldValue), other, suggestion }];
  });
}

export function createTimeOrderWarnings(
  expression: string,
  mismatches: readonly ComparedValues[],
): readonly FilterWarning[] {
  if (mismatches.length === 0) return [];
  const findEdits = (mismatch: ComparedValues): readonly Edit[] => findTimeEdits(expression, mismatch);
  const corrected = applyEdits(expression, mismatches.flatMap(findEdits));
  const isValid = 'test' in compileExpression(corrected);
  return mismatches.map((mismatch) => ({
    kind: 'timeAsText',
    part: expression.slice(mismatch.comparison.field.start, mismatch.comparison.field.end),
    times: [String(mismatch.fieldValue), String(mismatch.otherValue)],
    suggestion: isValid && findEdits(mismatch).length > 0 ? corrected : undefined,
  }));
}

/** Converts both operands to timestamps, if both are times in some notation. */
function findTimeEdits(
  expression: string,
  { comparison, fieldValue, otherValue }: ComparedValues,
): readonly Edit[] {
  if (comparison.node.op === 'in') return [];
  const edits: Edit[] = [];
  for (const node of [comparison.field, comparison.other]) {
    const value = node === comparison.field ? fieldValue : otherValue;
    if (value instanceof Date) continue;
    const call = suggestTimestampCall(expression.slice(node.start, node.end), value);
    if (call === undefined) return [];
    edits.push({ node, replace: () => call });
  }
  return edits;
}

function findScalarEdits(mismatch: ComparedValues): readonly Edit[] {
  const { comparison, fieldValue, otherValue } = mismatch;
  const { field, other } = comparison;
  if (typeof fieldValue === 'object' || typeof otherValue === 'object') return [];
  const fieldType = detectValueType(fieldValue);
  const otherType = detectValueType(otherValue);
  const others = listOthers(comparison).filter(({ args }) => args !== null);
  const name = selectConversion(mismatch);
  const convert = (operand: CelNode): readonly Edit[] =>
    isContainer(operand, comparison) ? [] : [{ node: operand, replace: (source) => `${name}(${source})` }];

  if (others.every((item) => item.op === 'value' && detectSpelledType(item.args) === fieldType))
    return others.map((item) => ({ node: item, replace: () => String(item.args) }));
  if (fieldType === 'text' && canCompareAsText(mismatch) && others.every(isScalarLiteral))
    return others.map((item) => ({ node: item, replace: () => `"${formatLiteral(item)}"` }));
  if (isConvertible(fieldValue, otherType)) return convert(field);
  if (isConvertible(otherValue, fieldType)) return convert(other);
  return [];
}

/** "12.50" and "007" equal 12.5 and 7 only as numbers, and "10" sorts before "9". */
function canCompareAsText(mismatch: ComparedValues): boolean {
  const { comparison, fieldValue } = mismatch;
  if (!equalityOperators.includes(comparison.node.op) || hasDecimal(mismatch)) return false;
  return String(unquoteNumbers(fieldValue)) === fieldValue;
}

function isConvertible(text: unknown, type: ValueType): boolean {
  if (typeof text !== 'string') return false;
  return detectSpelledType(text) === type || detectValueType(unquoteNumbers(text)) === type;
}

function selectConversion(mismatch: ComparedValues): string {
  const values = [mismatch.fieldValue, mismatch.otherValue];
  if (values.some((value) => typeof value === 'boolean')) return 'bool';
  if (hasDecimal(mismatch)) return 'double';
  if (equalityOperators.includes(mismatch.comparison.node.op)) return 'int';
  // `int()` fails for a decimal in a later message, but `double()` rounds large integers.
  return values.every((value) => Number.isSafeInteger(Number(value))) ? 'double' : 'int';
}

/** CEL parses an integer literal as a bigint, so a literal of the type `number` is a decimal. */
function hasDecimal({ comparison, fieldValue, otherValue }: ComparedValues): boolean {
  if (listNodes(comparison.other).some(({ args }) => typeof args === 'number')) return true;
  return [fieldValue, otherValue].some((value) => /^-?\d+\.\d+$/.test(String(value)));
}

function isScalarLiteral({ op, args }: CelNode): boolean {
  if (op === '-_') return childNodes(args).every(isScalarLiteral);
  return op === 'value' && ['number', 'bool'].includes(detectValueType(args));
}

function formatLiteral({ args }: CelNode): string {
  const [negated] = childNodes(args);
  return negated === undefined ? String(args) : `-${formatLiteral(negated)}`;
}

/** Returns the items of the list in `field in [1, 2]`, and otherwise the other operand. */
function listOthers(comparison: Comparison): readonly CelNode[] {
  const { other } = comparison;
  return other.op === 'list' && isContainer(other, comparison) ? childNodes(other.args) : [other];
}

function isContainer(operand: CelNode, { node }: Comparison): boolean {
  return node.op === 'in' && childNodes(node.args)[1] === operand;
}

/** Skips an edit that overlaps an earlier one. */
function applyEdits(expression: string, edits: readonly Edit[]): string {
  let result = '';
  let position = 0;
  for (const { node, replace } of edits.toSorted((a, b) => a.node.start - b.node.start)) {
    if (node.start < position) continue;
    result += expression.slice(position, node.start) + replace(expression.slice(node.start, node.end));
    position = node.end;
  }
  return (result + expression.slice(position)).trim();
}
