/**
 * What Spring's `@Value`, MicroProfile's `@ConfigProperty` and Micronaut's `@Property` put into a field or
 * parameter.
 */
import { anyOf } from './declarations.ts';
import type { KnownNode } from './knownNode.ts';
import { childOf, named } from './nodes.ts';
import { type Argument, type Expression, lastName } from './program.ts';
import type { ReadExpression } from './readProgram.ts';

/** By the annotations among the node's modifiers, which Java and Kotlin have alike. */
export function injected(node: KnownNode, of: ReadExpression): Expression | undefined {
  for (const one of named(childOf(node, 'modifiers'))) {
    const made = of(one);
    const value = made.kind === 'call' ? injectedBy(lastName(made.callee), made.arguments) : undefined;
    if (value !== undefined) return value;
  }
  return undefined;
}

function injectedBy(annotation: string | undefined, given: readonly Argument[]): Expression | undefined {
  if (annotation === 'Value') return given[0]?.value;
  if (annotation !== 'ConfigProperty' && annotation !== 'Property') return undefined;
  const called = (name: string) => given.find((one) => one.name === name)?.value;
  const key = called('name') ?? given[0]?.value;
  const placeholder = key?.kind === 'text' ? { ...key, value: `\${${key.value}}` } : undefined;
  return anyOf(called('defaultValue'), placeholder);
}
