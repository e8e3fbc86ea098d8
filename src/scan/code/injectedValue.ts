/**
 * Reads the value that Spring's `@Value`, MicroProfile's `@ConfigProperty` or Micronaut's `@Property` injects
 * into a field or parameter.
 */
import { createOptionalChoice } from './declarationReaders.ts';
import { findChild, namedChildren } from './nodes.ts';
import { type Argument, type Expression, simpleName } from './program.ts';
import type { ReadExpression } from './readProgram.ts';
import type { SyntaxNode } from './syntaxNode.ts';

/** Looks for such an annotation among the node's modifiers, which have the same form in Java and Kotlin. */
export function readInjectedValue(node: SyntaxNode, read: ReadExpression): Expression | undefined {
  for (const modifier of namedChildren(findChild(node, 'modifiers'))) {
    const annotation = read(modifier);
    const value =
      annotation.kind === 'call'
        ? getInjectedValue(simpleName(annotation.callee), annotation.arguments)
        : undefined;
    if (value !== undefined) return value;
  }
  return undefined;
}

function getInjectedValue(annotation: string | undefined, args: readonly Argument[]): Expression | undefined {
  if (annotation === 'Value') return args[0]?.value;
  if (annotation !== 'ConfigProperty' && annotation !== 'Property') return undefined;
  const findArgument = (name: string) => args.find((argument) => argument.name === name)?.value;
  const key = findArgument('name') ?? args[0]?.value;
  const placeholder = key?.kind === 'text' ? { ...key, value: `\${${key.value}}` } : undefined;
  return createOptionalChoice(findArgument('defaultValue'), placeholder);
}
