/** Helpers for navigating a syntax tree, shared by all languages. Most of them accept a missing node. */
import type { SyntaxNode } from './syntaxNode.ts';

type OptionalNode = SyntaxNode | undefined;

/** Selects a child by its field name, or by its index among the named children. -1 selects the last one. */
export type ChildSelector = string | number;

/** Node types, separated by spaces: `'class_declaration enum_declaration'`. */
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

/** Returns the text of a child, or an empty string if there is no such child. */
export function textAt(node: OptionalNode, selector: ChildSelector): string {
  return childAt(node, selector)?.text ?? '';
}

/** Returns the first named child of a type. */
export function findChild(node: OptionalNode, type: string): SyntaxNode | undefined {
  return namedChildren(node).find((child) => child.type === type);
}

/** Returns a function that computes a value once per file, and accepts any node of that file. */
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

/** Returns the nearest ancestor that has one of the types. */
export function findAncestor(node: SyntaxNode, types: ReadonlySet<string>): SyntaxNode | undefined {
  let ancestor = node.parent;
  while (ancestor !== undefined && !types.has(ancestor.type)) ancestor = ancestor.parent;
  return ancestor;
}
