/** Reads the annotations and modifiers of Java and Kotlin declarations. */
import { childAt, findChild, namedChildren, textAt } from '../../code/syntax/nodes.ts';
import type { SyntaxNode } from '../../code/syntax/syntaxNode.ts';
import { getSimpleName } from './jvmType.ts';

export interface Annotation {
  /** The name without its package. */
  readonly name: string;
  readonly node: SyntaxNode;
  /** The values of each attribute. An array has one value per element. */
  readonly attributes: ReadonlyMap<string, readonly SyntaxNode[]>;
}

export interface Annotated {
  readonly annotations: readonly Annotation[];
}

export function readModifiers(node: SyntaxNode | undefined): Annotated & { readonly modifiers: string[] } {
  const children = node?.children ?? [];
  const isAnnotation = ({ type }: SyntaxNode): boolean => type.endsWith('annotation');
  return {
    annotations: children.filter(isAnnotation).map(readAnnotation),
    modifiers: children.filter((child) => !isAnnotation(child)).map(({ text }) => text),
  };
}

/** Also reads a nested annotation of Kotlin, which has the form of a call. */
export function readAnnotation(node: SyntaxNode): Annotation {
  const call = findChild(node, 'constructor_invocation') ?? node;
  const name = call.named.find(({ type }) => type !== 'use_site_target')?.text ?? '';
  const list = findChild(call, 'annotation_argument_list') ?? findChild(call, 'value_arguments');
  const attributes = new Map<string, readonly SyntaxNode[]>();
  for (const argument of namedChildren(list)) {
    const isWrapped = argument.type === 'element_value_pair' || argument.type === 'value_argument';
    const key = isWrapped && argument.named.length > 1 ? textAt(argument, 0) : 'value';
    const value = isWrapped ? childAt(argument, -1) : argument;
    attributes.set(key, [...(attributes.get(key) ?? []), ...listElements(value)]);
  }
  return { name: getSimpleName({ name }), node, attributes };
}

function listElements(value: SyntaxNode | undefined): readonly SyntaxNode[] {
  if (value === undefined) return [];
  if (/^(?:element_value_array_initializer|collection_literal)$/.test(value.type)) return value.named;
  if (textAt(value, 0) !== 'arrayOf') return [value];
  return namedChildren(childAt(value, -1)).flatMap((argument) => argument.named);
}

/** Returns the first annotation that has one of the names. */
export function findAnnotation({ annotations }: Annotated, ...names: string[]): Annotation | undefined {
  return annotations.find(({ name }) => names.includes(name));
}

export function hasAnnotation(target: Annotated, ...names: string[]): boolean {
  return findAnnotation(target, ...names) !== undefined;
}

/** Returns the values of an attribute that can have several names. */
export function listValues(annotation: Annotation | undefined, ...names: string[]): readonly SyntaxNode[] {
  return names.flatMap((name) => annotation?.attributes.get(name) ?? []);
}

/** Returns the last word of an attribute, such as `NAME` for `JsonTypeInfo.Id.NAME`. */
export function getWord(annotation: Annotation | undefined, name: string): string | undefined {
  return listValues(annotation, name)[0]?.text.split('.').at(-1);
}
