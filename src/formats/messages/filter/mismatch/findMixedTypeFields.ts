/** Finds the fields for which a filter expects several types, so that a different type is not a mistake. */
import { parseExpression } from '../expression.ts';
import { type CelNode, childNodes } from '../expressionTree.ts';
import { findComparisons, listNodes } from './comparison.ts';

/**
 * Returns `value.id` for `type(value.id) == string`, and for `value.id == 7 || value.id == "7"`.
 * @param expressions the conditions of one filter
 */
export function findMixedTypeFields(expressions: readonly string[]): ReadonlySet<string> {
  const fields = new Set<string>();
  /** Records whether a comparison has quotes. The key is the comparison without them. */
  const quoting = new Map<string, boolean>();
  for (const expression of expressions) {
    const root = parseExpression(expression);
    const source = ({ start, end }: CelNode): string => expression.slice(start, end);
    for (const argument of listNodes(root).flatMap(listTypeArguments)) fields.add(source(argument));
    for (const { node, field, other } of findComparisons(root)) {
      const unquoted = source(other).replace(/["']/g, '');
      const hasQuotes = unquoted !== source(other);
      const key = `${source(field)} ${node.op} ${unquoted}`;
      if (quoting.get(key) === !hasQuotes) fields.add(source(field));
      quoting.set(key, hasQuotes);
    }
  }
  return fields;
}

function listTypeArguments({ op, args }: CelNode): readonly CelNode[] {
  return op === 'call' && Array.isArray(args) && args[0] === 'type' ? childNodes(args) : [];
}
