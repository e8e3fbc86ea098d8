/** Creates the warnings about comparisons of different types, and corrects the expression. */
import { detectValueType, type FilterWarning, type TypedOperand } from '../evaluationFailure.ts';
import { compileExpression } from '../expression.ts';
import { type CelNode, childNodes } from '../expressionTree.ts';
import { type ComparedValues, type Comparison, detectSpelledType, equalityOperators } from './comparison.ts';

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

function findEdits({ comparison, fieldValue, otherValue }: ComparedValues): readonly Edit[] {
  const { node, field, other } = comparison;
  const fieldType = detectValueType(fieldValue);
  const otherType = detectValueType(otherValue);
  const others = listOthers(comparison).filter(({ args }) => args !== null);
  const convert = (operand: CelNode, name: string): readonly Edit[] =>
    isContainer(operand, comparison) ? [] : [{ node: operand, replace: (source) => `${name}(${source})` }];

  if (others.every((item) => item.op === 'value' && detectSpelledType(item.args) === fieldType))
    return others.map((item) => ({ node: item, replace: () => String(item.args) }));
  // "12.50" equals 12.5 only as a number, and "10" sorts before "9".
  const needsNumber = isDecimalText(fieldValue) || !equalityOperators.includes(node.op);
  if (fieldType === 'text' && !needsNumber && others.every(isScalarLiteral))
    return others.map((item) => ({ node: item, replace: (source) => `"${source}"` }));
  if (detectSpelledType(fieldValue) === otherType) return convert(field, selectConversion(fieldValue));
  if (detectSpelledType(otherValue) === fieldType) return convert(other, selectConversion(otherValue));
  return [];
}

function selectConversion(text: unknown): string {
  if (detectSpelledType(text) === 'bool') return 'bool';
  return isDecimalText(text) ? 'double' : 'int';
}

function isDecimalText(value: unknown): boolean {
  return detectSpelledType(value) === 'number' && String(value).includes('.');
}

function isScalarLiteral({ op, args }: CelNode): boolean {
  if (op === '-_') return childNodes(args).every(isScalarLiteral);
  return op === 'value' && ['number', 'bool'].includes(detectValueType(args));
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
