/**
 * Ways through a syntax tree that every language's reader takes. Each may be asked of a node that is not
 * there.
 */
import type { SyntaxNode } from './knownNode.ts';

type OptionalNode = SyntaxNode | undefined;

/** A part of a node: the name of its field, or its place among the named children; -1 is the last. */
export type ChildSelector = string | number;

/** Types of nodes, with blanks between them: `'class_declaration enum_declaration'`. */
export type NodeTypeList = string;

export function splitNodeTypes(list: NodeTypeList): readonly string[] {
  return list.split(/\s+/).filter((type) => type !== '');
}

export function namedChildren(node: OptionalNode): readonly SyntaxNode[] {
  return node?.named ?? [];
}

export function field(node: OptionalNode, name: string): SyntaxNode | undefined {
  return node?.field(name);
}

export function fields(node: OptionalNode, name: string): readonly SyntaxNode[] {
  return node?.fields(name) ?? [];
}

export function childAt(node: OptionalNode, selector: ChildSelector): SyntaxNode | undefined {
  return typeof selector === 'number' ? namedChildren(node).at(selector) : field(node, selector);
}

/** The text of a part, nothing where there is no such part. */
export function textAt(node: OptionalNode, selector: ChildSelector): string {
  return childAt(node, selector)?.text ?? '';
}

/** The first child of a type. */
export function findChild(node: OptionalNode, type: string): SyntaxNode | undefined {
  return namedChildren(node).find((child) => child.type === type);
}

/** Remembers what is read off a whole file, for every node in it. */
export function memoisePerFile<T>(read: (file: SyntaxNode) => T): (node: SyntaxNode) => T {
  const cache = new WeakMap<SyntaxNode, T>();
  return (node) => {
    let file = node;
    while (file.parent !== undefined) file = file.parent;
    const result = cache.get(file) ?? read(file);
    cache.set(file, result);
    return result;
  };
}

/** The nearest node around this one (itself not included) that has one of the types. */
export function findAncestor(node: SyntaxNode, types: ReadonlySet<string>): SyntaxNode | undefined {
  let ancestor = node.parent;
  while (ancestor !== undefined && !types.has(ancestor.type)) ancestor = ancestor.parent;
  return ancestor;
}
