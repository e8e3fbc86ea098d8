/**
 * Gives access to the operands of comparisons during an evaluation. The operands have passed the conversions
 * of `expressionTree.ts`, so they have exactly the types that the filter compares.
 */
import type { ValueType } from '../evaluationFailure.ts';
import { type CelNode, childNodes, inexactNumberError, rootVariable } from '../expressionTree.ts';

export interface Comparison {
  readonly node: CelNode;
  /** The operand that is read from the message. If both are, it is the left one. */
  readonly field: CelNode;
  readonly other: CelNode;
}

/** Two values that were compared. For `in`, one of them is an item of the list. */
export interface ComparedValues {
  readonly comparison: Comparison;
  readonly fieldValue: unknown;
  readonly otherValue: unknown;
}

interface Evaluator {
  run(node: CelNode, context: unknown): unknown;
}

export const equalityOperators: readonly string[] = ['==', '!=', 'in'];
const operators: readonly string[] = [...equalityOperators, '<', '<=', '>', '>='];

export function listNodes(node: CelNode): readonly CelNode[] {
  return [node, ...childNodes(node.args).flatMap(listNodes)];
}

/** Omits comparisons with `null`, which suit every type, and with literals that JSON lacks, such as `1u`. */
export function findComparisons(root: CelNode): readonly Comparison[] {
  return listNodes(root).flatMap((node) => {
    if (!operators.includes(node.op)) return [];
    const operands = childNodes(node.args);
    const field = operands.find((operand) => operand.op === 'rcall' || rootVariable(operand) !== undefined);
    const other = operands.find((operand) => operand !== field);
    if (field === undefined || other === undefined) return [];
    if (other.op === 'value' && typeof other.args === 'object') return [];
    return [{ node, field, other }];
  });
}

/** Replaces the evaluation of a comparison. `compare` returns its normal result. */
export function interceptComparison(
  comparison: Comparison,
  intercept: (pairs: readonly ComparedValues[], compare: () => unknown) => unknown,
): void {
  const { node, field } = comparison;
  const [leftNode, rightNode] = node.args as readonly [CelNode, CelNode];
  node.setMeta('evaluate', (evaluator: Evaluator, _node: CelNode, context: unknown) => {
    const left = evaluator.run(leftNode, context);
    const right = evaluator.run(rightNode, context);
    const items = node.op === 'in' ? listItems(right) : [right];
    const pairs = items.map((item) =>
      field === leftNode
        ? { comparison, fieldValue: left, otherValue: item }
        : { comparison, fieldValue: item, otherValue: left },
    );
    return intercept(pairs, () => node.handle(left, right, node, evaluator));
  });
}

/** Returns the type of the value that a text spells. `"007"` is only a text. */
export function detectSpelledType(text: unknown): ValueType | undefined {
  if (typeof text !== 'string') return undefined;
  if (text === 'true' || text === 'false') return 'bool';
  return /^-?(?:0|[1-9]\d{0,99})(?:\.\d+)?$/.test(text) ? 'number' : undefined;
}

/** Evaluates both operands of `&&` and `||`, so that one condition does not hide the values in the other. */
export function disableShortCircuits(root: CelNode): void {
  for (const node of listNodes(root)) {
    if (node.op === '&&' || node.op === '||') disableShortCircuit(node);
  }
}

function disableShortCircuit(node: CelNode): void {
  const operands = childNodes(node.args);
  node.setMeta('evaluate', (evaluator: Evaluator, _node: CelNode, context: unknown) => {
    const results = operands.map((operand) => {
      try {
        return evaluator.run(operand, context) === true;
      } catch (error) {
        if (error === inexactNumberError) throw error;
        // The filter itself reports evaluation failures.
        return false;
      }
    });
    return node.op === '&&' ? !results.includes(false) : results.includes(true);
  });
}

/** Returns the values that `in` compares by type. In a plain object, `1` also finds the name `"1"`. */
function listItems(container: unknown): readonly unknown[] {
  if (Array.isArray(container)) return container;
  if (container instanceof Map) return [...container.keys()];
  return [];
}
