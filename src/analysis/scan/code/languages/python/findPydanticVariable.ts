/** Finds the environment variable that overrides a field of a pydantic settings class. */

import { expressionText } from '../../program.ts';
import type { ReadExpression } from '../../syntax/languageSyntax.ts';
import { childAt, field, findAncestor, textAt } from '../../syntax/nodes.ts';
import type { SyntaxNode } from '../../syntax/syntaxNode.ts';

const definitions = new Set(['class_definition', 'function_definition']);
const prefixes = new WeakMap<SyntaxNode, string>();

/** Returns undefined if the assignment is not such a field. */
export function findPydanticVariable(assignment: SyntaxNode, read: ReadExpression): string | undefined {
  const owner = findAncestor(assignment, definitions);
  if (owner === undefined || !textAt(owner, 'superclasses').includes('BaseSettings')) return undefined;
  const readOption = (node: SyntaxNode | undefined, name: RegExp) => {
    const option = node
      ?.descendants(['keyword_argument', 'assignment'])
      .find((candidate) => name.test(childAt(candidate, 0)?.text ?? ''));
    return option && expressionText(read(option.named.at(-1)));
  };
  const prefix = prefixes.get(owner) ?? readOption(owner, /^env_prefix$/) ?? '';
  prefixes.set(owner, prefix);
  const alias = readOption(field(assignment, 'right'), /^(?:env|alias|validation_alias)$/);
  return (alias || prefix + textAt(assignment, 'left')).toUpperCase();
}
