/**
 * Reads the value that Spring's `@Value`, MicroProfile's `@ConfigProperty` or Micronaut's `@Property` injects
 * into a field or parameter.
 */

import { type Argument, type Expression, expressionText, simpleName, unknownValue } from '../../program.ts';
import type { ReadExpression } from '../../syntax/languageSyntax.ts';
import { findChild, namedChildren } from '../../syntax/nodes.ts';
import type { SyntaxNode } from '../../syntax/syntaxNode.ts';

/** Looks for such an annotation among the node's modifiers, which have the same form in Java and Kotlin. */
export function readInjectedValue(node: SyntaxNode, read: ReadExpression): Expression | undefined {
  const modifiers = node.type === 'parameter_modifiers' ? node : findChild(node, 'modifiers');
  for (const modifier of namedChildren(modifiers)) {
    const annotation = read(modifier);
    // `getChannelRole` finds the declaration by this value.
    if (annotation.kind === 'call' && simpleName(annotation.callee) === 'Channel') return annotation;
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
  const integer = expressionText(args[0]?.value ?? unknownValue);
  if (annotation === 'DefaultValue' && /^-?\d+$/.test(integer)) return { kind: 'unknown', integer };
  if (annotation !== 'ConfigProperty' && annotation !== 'Property') return undefined;
  const findArgument = (name: string) => args.find((argument) => argument.name === name)?.value;
  const key = findArgument('name') ?? args[0]?.value;
  const placeholder = key?.kind === 'text' ? { ...key, value: `\${${key.value}}` } : undefined;
  const fallback = findArgument('defaultValue');
  if (fallback === undefined) return placeholder;
  const marked =
    fallback.kind === 'text' && key?.kind === 'text' ? { ...fallback, defaultOf: key.value } : fallback;
  return { kind: 'choice', options: [marked, placeholder ?? unknownValue], isDefaulted: true };
}
